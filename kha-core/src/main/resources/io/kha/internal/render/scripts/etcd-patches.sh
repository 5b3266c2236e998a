# plan: restart kubeadm's etcd with the definition's patches and flags
# effect: restart etcd
or_back replace_pod etcd phase etcd local
