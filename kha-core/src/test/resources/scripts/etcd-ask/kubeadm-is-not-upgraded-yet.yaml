use: kubeadms-image
answers:
  kubeadm version -o short: echo v1.35.6
calls: [kubeadm version -o short]
exit: 127
