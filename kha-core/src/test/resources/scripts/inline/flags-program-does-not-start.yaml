use: flags-refused
answers:
  /usr/local/bin/kubelet *: exit 127
calls: [/usr/local/bin/kubelet *]
exit: 126
