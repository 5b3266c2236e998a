# plan: restart kubeadm's etcd with --quota-backend-bytes=$1
# The apiserver beside it keeps running: one that starts needs writes, which a full etcd refuses.
manifest=/etc/kubernetes/manifests/etcd.yaml
grep -qE '^ *- "?--data-dir=' $manifest || fail "$manifest has no line with --data-dir=: add --quota-backend-bytes=$1 to its command by hand"
or_back replace_pod etcd edit $manifest "/^ *- \"?--quota-backend-bytes=/d; s|^( *- )\"?--data-dir=.*|&\\n\\1--quota-backend-bytes=$1|"
