# plan: wait until $1 is Ready
# shellcheck disable=SC2034 # as_node uses the endpoint
node=$1 endpoint=$2 runtime=$3
version=$(kubelet --version)

# The API keeps what the node said before its restart for a while.
ready() {
  local is info=.status.nodeInfo
  is=$(as_node get node "$node" -o "jsonpath=Ready={.status.conditions[?(@.type==\"Ready\")].status} {$info.kubeletVersion} {$info.bootID} {$info.containerRuntimeVersion}")
  echo "$is"
  [[ $is = "Ready=True ${version##* } $(cat /proc/sys/kernel/random/boot_id) $runtime:"* ]] && systemctl is-active --quiet kubelet
}
within 300 "$node is not Ready and stays cordoned, see \`journalctl -u kubelet\`" ready

# A kubelet of another minor version replaces the static pods seconds after it is Ready. Then a lease passes until a controller-manager
# leads again, and without that leader services keep the pods that the next drain evicts.
processes() { process kube-apiserver && process kube-controller-manager && process kube-scheduler; }

# Whether the lease was renewed since the last call, by a leader that has had time to start its controllers.
led() {
  local was=$lease since renewed
  lease=$(as_admin -n kube-system get lease kube-controller-manager -o 'jsonpath={.spec.acquireTime} {.spec.renewTime}') || return
  [[ $was && $lease != "$was" && $lease = ?*' '?* ]] && since=$(date -d "${lease% *}" +%s) && renewed=$(date -d "${lease#* }" +%s) &&
    ((renewed - since >= 10))
}

# Whether each program runs in a pod that the present kubelet wants, and that is Ready.
kept() {
  local wanted shown program pod
  shown=$(as_admin -n kube-system get pods -l tier=control-plane --field-selector "spec.nodeName=$node" \
    -o 'jsonpath={range .items[*]}{.metadata.annotations.kubernetes\.io/config\.hash}={.status.conditions[?(@.type=="Ready")].status} {end}') &&
    wanted=$(as_admin get --raw "/api/v1/nodes/$node/proxy/pods") || return
  for program in kube-apiserver kube-controller-manager kube-scheduler etcd; do
    [ -e "/etc/kubernetes/manifests/$program.yaml" ] || continue
    pod=$(pod_of $program) && [[ $wanted = *"\"$pod\""* && $shown = *"$pod=True"* ]] || return
  done
}

# Where these questions get no answer, as with a kubelet that apiservers cannot reach, 30 s without a restart show the same.
steady() {
  local before lease='' end=$((SECONDS + 30))
  before=$(processes) || return
  until [ $SECONDS -ge $end ] || { led && kept; }; do
    sleep 2
    [ "$(processes)" = "$before" ] || return
  done
  [ "$(processes)" = "$before" ]
}
[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || within 300 "the control plane of $node does not keep running" steady
