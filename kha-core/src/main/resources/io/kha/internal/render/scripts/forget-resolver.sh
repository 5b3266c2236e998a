# plan: remove systemd-resolved's path from the ConfigMap $1, so that kubeadm chooses resolvConf on each node
map=$1
forget() {
  local old
  old=$(as_admin -n kube-system get configmap "$map" -o yaml) || return
  sed '\|^    resolvConf: /run/systemd/resolve/resolv.conf$|d' <<<"$old" | as_admin replace --validate=false -f -
}
within 120 "the ConfigMap $map cannot be changed" forget
