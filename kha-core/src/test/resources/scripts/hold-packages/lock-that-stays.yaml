arguments: [kubelet]
answers:
  apt-mark hold *: |
    echo 'dpkg: error: dpkg frontend is locked by another process' >&2; exit 100
calls: [apt-mark hold kubelet]
exit: 1
output: locked by another process
