# plan: restart kubeadm's etcd with the definition's patches and flags
or_back replace_pod etcd phase etcd local
