# plan: wait until kube-proxy and CoreDNS run with the images of $1
# effect: roll kube-proxy CoreDNS
# shellcheck disable=SC2154 # addons.sh sets these variables
minutes=$2 by=$3 # kha, or kubeadm if that has given them their images

# or_former KIND/NAME LABEL [WAIT]: waits for the new pods. If they do not run, the add-on gets its former image again.
or_former() {
  ! "${3:-rolled}" "$1" "$2" "$minutes" || return 0
  local cause=$said name=${1#*/}
  [ "$has" = "$wanted" ] || { set_image "$1" "$has" && cause+=$'\n'"It was rolled back to the image $has."; }
  fail "$name does not run with $wanted: $cause
If its settings are the cause, correct them with \`kubectl -n kube-system edit configmap $name\`, and in the definition if it has them."
}

# kubeadm 1.37 is the first to name the mode, because kube-proxy warns without one. Prints the ConfigMap's version.
name_mode() {
  local old
  old=$(system get configmap kube-proxy --ignore-not-found -o yaml) || return
  [ -z "$old" ] || sed '/^    mode: ""$/s/""/iptables/' <<<"$old" | system replace --validate=false -f - -o 'jsonpath=version={.metadata.resourceVersion}'
}

if addon daemonset/kube-proxy; then
  [ "$by" = kha ] || wanted=$has
  metadata=''
  if [[ $1 = v1.37.* ]]; then
    within 60 'the ConfigMap kube-proxy cannot be changed' name_mode
    [[ ! $said =~ version=([0-9]+) ]] || metadata="{\"annotations\": {\"io.kha/digest\": \"${BASH_REMATCH[1]}\"}}" # spares the pods a second restart
  fi
  roll_kube_proxy "$wanted" "$metadata"
  or_former daemonset/kube-proxy kube-proxy rolled_around
fi

if addon deployment/coredns; then
  # An image from elsewhere, or a later one, is the user's choice.
  [[ $by = kha && ${has%:*} = "${wanted%:*}" ]] && printf '%s\n' "$has" "$wanted" | sort -CV || wanted=$has
  if [ "$wanted" != "$has" ]; then
    rights() { as_stored init phase addon coredns --print-manifest | as_master auth reconcile -f -; } # only adds, and only to roles
    within 60 'CoreDNS cannot be given its RBAC permissions' rights
    set_image deployment/coredns "$wanted"
  fi
  or_former deployment/coredns kube-dns
fi
