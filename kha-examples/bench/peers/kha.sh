# shellcheck shell=bash disable=SC2034,SC2154 # sourced by run
needs=()

kha() {
  local node
  {
    cat "$work/base.yaml"
    printf 'kubernetes: %s\nworkers:\n' "$version"
    for node in "${workers[@]}"; do echo "- {name: $node, address: $(address "$node")}"; done
  } >"$work/cluster.yaml"
  XDG_CACHE_HOME=$work/cache "$lab" exec -- "${KHA_BENCH_COMMAND:-$root/target/command/bin/kha}" "$@" \
    -f "$work/cluster.yaml" --user root --key "$LAB_KEY" --known-hosts "$LAB_KNOWN_HOSTS"
}

prepare() {
  local file
  [ -n "${KHA_BENCH_COMMAND:-}" ] || "$root/bin/kha" --version # which builds it
  cat >"$work/base.yaml" <<END
name: bench
masters: [{name: master-1, address: $LAB_MASTERS}]
network: {bridge: 10.244.0.0/16}
etcd: {stacked: true}
kubeadm: {ignorePreflight: [SystemVerification, Swap, Mem, NumCPU], kubelet: {failSwapOn: false}, kubeProxy: {conntrack: {maxPerCore: 0, min: 0}}}
images: {mirror: {registry.k8s.io: "$LAB_REGISTRY", docker.io: "$LAB_REGISTRY"}}
downloads:
  mirror: $LAB_SITE
  versions: {$LAB_SITE_VERSIONS}
  digests:
END
  # The site has other builds than those whose digests kha has pinned.
  while read -r _ file; do
    [ ! -f "$LAB_SITE_FILES/$file" ] || echo "    $file: \"$(sha256sum <"$LAB_SITE_FILES/$file" | cut -c1-64)\""
  done <"$root/kha-core/src/main/resources/io/kha/internal/releases/pinned.sha256" >>"$work/base.yaml"
  # Plans fill the cache, since the peers have their files too.
  for version in $new $old; do kha plan >"$work/prepare.log" || [ $? = 2 ]; done
  while compgen -G "$work/cache/kha/classes/*/work.*" >/dev/null; do sleep 0.2; done # the launcher is archiving classes
}

apply() { kha apply --yes; }
