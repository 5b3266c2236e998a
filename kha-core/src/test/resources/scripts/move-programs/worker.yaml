# kubespray's workers have no kubectl. The folders stand for those below /usr, which cases cannot write.
arguments: [/opt/local/, /opt/bin/, kubeadm, kubectl, kubelet]
files:
  /opt/bin/: ''
  /opt/local/kubeadm: {text: one, mode: 755}
  /opt/local/kubelet: {text: two, mode: 755}
after:
  /opt/bin/kubeadm: {text: one, mode: 755}
  /opt/bin/kubelet: {text: two, mode: 755}
  /opt/local/kubeadm: {link: /opt/bin/kubeadm}
  /opt/local/kubelet: {link: /opt/bin/kubelet}
