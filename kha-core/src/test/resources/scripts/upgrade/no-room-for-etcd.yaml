use: stacked-etcd
answers:
  df -Pk /etc/kubernetes: printf '%s\n' Filesystem '/dev/a 0 0 102400 99% /'
calls: [kubeadm version -o short, df *]
exit: 1
output: /etc/kubernetes has 100 MiB free, and 512 MiB are needed
