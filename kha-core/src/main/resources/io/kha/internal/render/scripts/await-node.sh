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
steady() {
  local before
  before=$(processes) && sleep 30 && [ "$(processes)" = "$before" ]
}
[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || within 300 "the control plane of $node does not keep running" steady
