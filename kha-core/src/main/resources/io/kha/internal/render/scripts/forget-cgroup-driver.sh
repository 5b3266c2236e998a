# plan: remove cgroupDriver from the kubelets' ConfigMap
# kubeadm writes each node's file from this ConfigMap, and the new kubelet does not start with the field.
forget() {
  local old
  old=$(as_admin -n kube-system get configmap kubelet-config -o yaml) || return
  sed '/^    cgroupDriver:/d' <<<"$old" | as_admin replace --validate=false -f -
}
within 120 'the ConfigMap kubelet-config cannot be changed' forget
