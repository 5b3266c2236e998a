use: master
answers: {kubeadm version -o short: echo v1.36.2}
calls: [kubeadm version -o short]
exit: 1
output: kubeadm is v1.36.2, not v1.36.3
