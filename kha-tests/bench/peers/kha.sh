# shellcheck shell=bash disable=SC2034,SC2154 # sourced by run
needs=()

kha() {
  local node
  {
    cat "$work/base.yaml"
    printf 'kubernetes: %s\nworkers:\n' "$version"
    for node in "${workers[@]}"; do echo "- {name: $node, address: $(address "$node")}"; done
  } >"$work/cluster.yaml"
  kha_command "$@" -f "$work/cluster.yaml"
}

prepare() {
  [ -n "${KHA_BENCH_COMMAND:-}" ] || "$root/bin/kha" --version # which builds it
  cat >"$work/base.yaml" <<END
name: bench
masters: [{name: master-1, address: $LAB_MASTERS}]
network: {bridge: 10.244.0.0/16}
etcd: {stacked: true}
kubeadm: {ignorePreflight: [SystemVerification, Swap, Mem, NumCPU], kubelet: {failSwapOn: false, failCgroupV1: false}, kubeProxy: {conntrack: {maxPerCore: 0, min: 0}}}
images: {mirror: {registry.k8s.io: "$LAB_REGISTRY", docker.io: "$LAB_REGISTRY"}}
END
  site_downloads >>"$work/base.yaml"
  # Plans fill the cache, since the peers have their files too.
  for version in $new $old; do kha plan >"$work/prepare.log" || [ $? = 2 ]; done
  while compgen -G "$work/cache/kha/classes/*/work.*" >/dev/null; do sleep 0.2; done # the launcher is archiving classes
}

apply() { kha apply --yes; }
