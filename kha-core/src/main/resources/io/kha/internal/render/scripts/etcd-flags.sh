# plan: restart kubeadm's etcd with the definition's flags
# effect: restart etcd
# The apiserver beside it keeps running: one that starts needs writes, which a full etcd refuses.
await_quorum
or_back replace_pod etcd
