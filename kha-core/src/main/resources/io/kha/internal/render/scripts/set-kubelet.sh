# plan: restart the kubelet with the definition's settings; pods keep running
fields=$1 former=$2
shift 2

# Replaces the definition's flags, and keeps kubeadm's. The names are noted first, so that a definition can take back a change that was cut off.
flags() {
  local file=/var/lib/kubelet/kubeadm-flags.env names=/var/lib/kha/settings/kubelet-flag-names words word kept=''
  mkdir -p ${names%/*}
  printf '%s\n' $former "${@%%=*}" >>$names
  sync $names
  read -ra words < <(sed -nE 's/^KUBELET_KUBEADM_ARGS="?//; T; s/"$//; p' $file && echo)
  for word in ${words[@]+"${words[@]}"}; do grep -qxF -e "${word%%=*}" $names || kept+="$word "; done
  printf 'KUBELET_KUBEADM_ARGS="%s%s"\n' "$kept" "$(sed 's/["\\]/\\&/g' <<<"$*")" | replace $file
}
change() {
  [ "$fields" != upload ] || within 60 "the kubelets' ConfigMap cannot be written" phase upload-config kubelet
  [ "$fields" = keep ] || within 120 "the kubelets' ConfigMap cannot be read" kubeadm upgrade node phase kubelet-config
  [ $# = 0 ] || flags "$@"
  restart_kubelet
}
or_back change "$@"
