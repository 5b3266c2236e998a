# plan: restart the kubelet with the definition's settings, without a drain
# effect: restart kubelet
fields=$1 former=$2
shift 2

# Replaces the definition's flags, and keeps kubeadm's. The names are noted first, so that a definition can take back a change that was cut off.
flags() {
  local file=/var/lib/kubelet/kubeadm-flags.env names=/var/lib/kha/settings/kubelet-flag-names line words word kept=''
  mkdir -p ${names%/*}
  printf '%s\n' $former "${@%%=*}" >>$names
  sync $names
  line=$(sed -nE 's/^KUBELET_KUBEADM_ARGS="?//; T; s/"$//; p' $file)
  read -ra words <<<"$line"
  for word in ${words[@]+"${words[@]}"}; do grep -qxF -e "${word%%=*}" $names || kept+="$word "; done
  printf 'KUBELET_KUBEADM_ARGS="%s%s"\n' "$kept" "$(sed 's/["\\]/\\&/g' <<<"$*")" | replace $file
}
reason() { as_node get node "$node" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].reason}'; }
ready() { reason | grep KubeletReady; }
change() {
  [ "$fields" != upload ] || within 60 "the kubelets' ConfigMap cannot be written" phase upload-config kubelet
  [ "$fields" = keep ] || within 120 "the kubelets' ConfigMap cannot be read" kubeadm upgrade node phase kubelet-config
  [ $# = 0 ] || flags "$@"
  restart_kubelet
  sleep 5 # the kubelet admits its pods anew, and reports
  [ -z "$was" ] || within 90 'the node is no longer Ready' ready
  [ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || within 120 'the apiserver is no longer ready' as_master get --raw "$readiness"
}
was=KubeletReady # after a change that was cut off, the node's state may be that change's fault
# The change goes on without an answer, because it may be what brings the API back.
[ -d /var/lib/kha/before-kubeadm ] || was=$(within 30 'the API does not answer the node' reason && grep KubeletReady <<<"$said") || was=''
or_back change "$@"
