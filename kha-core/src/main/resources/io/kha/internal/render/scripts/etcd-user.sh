# plan: restart kubeadm's etcd as the user $1, together with the apiserver
# effect: restart etcd kube-apiserver
# The manifest is edited here, because only the host knows the user's numbers, and kubeadm may have written it a moment ago.
user=$1 mark=$2 manifest=/etc/kubernetes/manifests/etcd.yaml
uid=$(id -u "$user")
gid=$(getent group "$user" | cut -d : -f 3)

wanted() {
  local own lines='' field
  own=$(sed "/ $mark\$/d" $manifest)
  if [ "$user" != root ]; then
    for field in "runAsUser: $uid" "runAsGroup: $gid" 'supplementalGroups: [0]'; do lines+="\n    $field $mark"; done
    grep -qx '  securityContext:' <<<"$own" || own=${own/$'\n'spec:$'\n'/$'\n'spec:$'\n'  securityContext: $mark$'\n'}
  fi
  sed -E "s/^  securityContext:( $mark)?\$/&$lines/" <<<"$own"
}
give() { [ "$user" = root ] || hand_over; }
runs() { now=$(process etcd) && [ "$(stat -c %u "/proc/$now")" = "$uid" ]; }
# Until the old process has ended, it may make more files as root.
works() {
  give && runs && sleep 5 && [ -d "/proc/$now" ] && return
  last_words etcd
  return 1
}
change() {
  give
  runs || { end kube-apiserver && await_quorum; } # it uses only this member, so requests would stall; the kubelet starts it again
  rewrite $manifest wanted
  within 240 "etcd does not work as the user $user" works
}
await_quorum
or_back change
