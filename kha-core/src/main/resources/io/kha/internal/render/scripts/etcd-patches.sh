# plan: restart kubeadm's etcd with the definition's patches and flags
# effect: restart etcd
await_quorum
or_back replace_pod etcd phase etcd local
