# shellcheck shell=bash disable=SC2154 # sourced by run
# kha adopts what the tool has built, adds a worker, and upgrades. Commands on hosts only look.

processes() { for node in master-1 worker-1; do "$lab" ssh $node "ps -eo pid,comm | grep -E ' (kube-|kubelet|etcd$|containerd|coredns|pause)'"; done; }
kubelet_command() { "$lab" ssh "$1" "ps -ww -C kubelet -o args=" | tr -s ' ' '\n' | sed 1d | sort -u; }
# The settings with which a kubelet runs, without its own address.
kubelet_fields() { kube get --raw "/api/v1/nodes/$1/proxy/configz" | tr ',{' '\n' | tr -d '}' | grep -E "^\"($fields)\"" | sort -u; }
fields='maxPods|podPidsLimit|cpu|memory|pid|memory.available|shutdownGracePeriod|containerLogMaxSize|clusterDNS|failSwapOn'

applied() { # WHAT VERSION WORKER..
  local node
  say "$tool: $1"
  {
    printf 'extends: adopted.yaml\nkubernetes: %s\nworkers:\n' "$2"
    for node in "${@:3}"; do echo "- {name: $node, address: $(address "$node")}"; done
    site_downloads
    [ $# = 3 ] || cat <<END # what a new host needs in the lab
kubeadm: {ignorePreflight: [SystemVerification, Swap, Mem, NumCPU]}
images: {mirror: {registry.k8s.io: "$LAB_REGISTRY", docker.io: "$LAB_REGISTRY"}}
END
  } >"$work/cluster.yaml"
  kha_command apply --yes -f "$work/cluster.yaml"
  kha_command plan -f "$work/cluster.yaml" || die "$tool, $1: the next plan is not empty"
  kube wait --timeout 3m --for condition=Ready node master-1 "${@:3}"
  kube get nodes --no-headers | awk -v version="v$2" 'index($NF, version) != 1 { exit 1 }' || die "$tool, $1: not every node runs $2"
}

[ -n "${KHA_BENCH_COMMAND:-}" ] || "$root/bin/kha" --version # which builds it
processes >"$work/processes"
kubelet_fields worker-1 >"$work/fields"
kubelet_command worker-1 | sed -E '/^--(config|pod-infra-container-image|container-runtime-endpoint)=/d' >"$work/flags"
rm -f "$work/adopted.yaml"
kha_command adopt "$LAB_MASTERS" --file "$work/adopted.yaml"
cat "$work/adopted.yaml"

applied 'the first apply' "$old" worker-1
sleep 25 # a kubelet looks at its manifests every 20 seconds
processes | diff "$work/processes" - || die "$tool: the first apply has restarted something"

applied 'one more worker' "$old" worker-1 worker-2
kubelet_fields worker-2 | diff "$work/fields" - || die "$tool: the new worker's kubelet has other settings"

applied 'the upgrade' "$new" worker-1 worker-2
for node in worker-1 worker-2; do
  kubelet_fields $node | diff "$work/fields" - || die "$tool: the upgrade has changed the kubelet's settings on $node"
done
lost=$(kubelet_command worker-1 | comm -23 "$work/flags" -)
[ -z "$lost" ] || die "$tool: the kubelet has lost these flags: $lost"
kube rollout status --timeout 3m deployment/web
