use: master
arguments: [v1.36.3, kubeadm, upgrade, node]
files: {/etc/kubernetes/admin.conf: null, /etc/kubernetes/kubelet.conf: old}
calls: [kubeadm version -o short, kubeadm upgrade node]
after: {/var/lib/kubelet/config.yaml: new}
