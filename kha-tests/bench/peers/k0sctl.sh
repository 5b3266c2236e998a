# shellcheck shell=bash disable=SC2034,SC2154 # sourced by run
needs=("$cache"/peers/{k0sctl,k0s-{"$old","$new"}+k0s.0})
kubectl='k0s kubectl'

prepare() {
  local node cni
  cni=v$(site_version cni)
  bridge_and_mirror
  mkdir -p "$work"/{cache/k0sctl/k0s/linux/amd64,coredns}
  cp "${needs[@]:1}" "$work/cache/k0sctl/k0s/linux/amd64"
  # k0s runs CoreDNS only from an image whose user is not root.
  tar -C "$work/coredns" -xf "$LAB_IMAGES/coredns.tar"
  sed -i 's/"config":{/&"User":"65534",/' "$work/coredns/config.json"
  tar -C "$work/coredns" -cf "$work/coredns.tar" manifest.json config.json layer.tar
  NO_PROXY='*' "$lab" exec -- skopeo --insecure-policy copy --quiet --dest-tls-verify=false "docker-archive:$work/coredns.tar" "docker://${LAB_REGISTRY#*//}/coredns-nonroot:1"
  for node in "${nodes[@]:1}"; do
    "$lab" ssh "$node" 'mkdir -p /opt/cni/bin && tar -C /opt/cni/bin -xz' <"$LAB_SITE_FILES/github.com/containernetworking/plugins/releases/download/$cni/cni-plugins-linux-amd64-$cni.tgz"
    # A host's root is an overlay, on which containerd cannot work.
    "$lab" ssh "$node" 'chmod 755 /var/lib/containerd && mount --mkdir --bind /var/lib/containerd /var/lib/k0s'
    sed 's|^real=.*|real=/var/lib/k0s/bin/runc|' "${lab%/*}/files/runc" | put "$node" /usr/lib/kha-lab/bin/runc 755
    put "$node" /etc/k0s/containerd.d/lab.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
enable_unprivileged_ports = true
[plugins."io.containerd.grpc.v1.cri".registry]
config_path = "/etc/containerd/certs.d"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
BinaryName = "/usr/lib/kha-lab/bin/runc"
END
  done
}

host() { echo "uploadBinary: true, ssh: {address: $(address "$1"), user: root, keyPath: \"$LAB_KEY\"}"; }

apply() {
  cat >"$work/k0sctl.yaml" <<END
apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
metadata: {name: bench}
spec:
  hosts:
  - {role: controller, $(host master-1), installFlags: ["--disable-components=konnectivity-server,metrics-server,update-prober"]}
$(for node in "${workers[@]}"; do echo "  - {role: worker, $(host "$node")}"; done)
  k0s:
    version: v$version+k0s.0
    config:
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec:
        telemetry: {enabled: false}
        network: {provider: custom}
        images:
          kubeproxy: {image: registry.k8s.io/kube-proxy, version: v$version}
          coredns: {image: registry.k8s.io/coredns-nonroot, version: "1"}
          pause: {image: registry.k8s.io/pause, version: 3.10.1}
END
  XDG_CACHE_HOME=$work/cache SSH_KNOWN_HOSTS=$LAB_KNOWN_HOSTS "$lab" exec -- env -u SSH_AUTH_SOCK "$cache/peers/k0sctl" apply --config "$work/k0sctl.yaml"
}
