# shellcheck shell=bash disable=SC2030,SC2031,SC2034,SC2154 # sourced by run; packages has a $work of its own
needs=("$cache/peers/kubeone")

# Makes the repository kubeone beside the lab's others, with what KubeOne installs and these lack.
packages() (
  local each containerd cni lab_cache=$cache work=$work/packages out=$cache/repository/kubeone github=$LAB_SITE_FILES/github.com
  containerd=$(site_version containerd) cni=v$(site_version cni)
  # shellcheck source=/dev/null
  . "${lab%/*}/lib/packages.sh"
  rm -rf "$out" && mkdir -p "$out" "$work/kubernetes-cni/opt/cni/bin"
  package_file containerd.io "$github/opencontainers/runc/releases/download/v$(site_version runc)/runc.amd64" /usr/bin/runc
  package_file containerd.io "${lab%/*}/files/redhat/containerd.io/usr/lib/systemd/system/containerd.service" /lib/systemd/system/containerd.service 644
  tar -C "$work/containerd.io/usr" -xf "$github/containerd/containerd/releases/download/v$containerd/containerd-static-$containerd-linux-amd64.tar.gz"
  package_close containerd.io 2.2.99 '' # KubeOne asks for 2.2, and gets the same build as kha
  tar -C "$work/kubernetes-cni/opt/cni/bin" -xf "$github/containernetworking/plugins/releases/download/$cni/cni-plugins-linux-amd64-$cni.tgz"
  # The version 99 wins over the lab's own kubernetes-cni. The others are empty: KubeOne runs nothing of them here.
  for each in kubernetes-cni apt-transport-https apparmor-utils gnupg lsb-release rsync; do package_close $each 99 ''; done
  make_index "$out"
)

prepare() {
  local node
  packages >"$work/prepare.log"
  bridge_and_mirror
  for node in "${nodes[@]}"; do
    put "$node" /etc/apt/keyrings/lab.asc <"$LAB_APT_KEY"
    printf "deb [signed-by=/etc/apt/keyrings/lab.asc] ${LAB_APT%/v*}/%s/ ./\n" kubeone "v${old%.*}" "v${new%.*}" | uniq | put "$node" /etc/apt/sources.list.d/lab.list
    # The hosts share the machine's kernel, whose swap, modules and limits KubeOne must not change.
    put "$node" /usr/local/sbin/sysctl 755 <<<$'#!/bin/sh\nexec /usr/sbin/sysctl --pattern "^net.(ipv4|bridge)" "$@"'
    "$lab" ssh "$node" 'ln -s /bin/true /usr/local/sbin/swapoff && ln -s /bin/true /usr/local/sbin/modprobe'
    # The kubelet, kubeadm and kube-proxy get the same exceptions as in kha's definition. KubeOne has no settings for them.
    put "$node" /etc/default/kubelet <<<'KUBELET_EXTRA_ARGS="--fail-cgroupv1=false --fail-swap-on=false"'
    put "$node" /usr/local/sbin/kubeadm 755 <<'END'
#!/bin/sh
no_limits='s/^( +(maxPerCore|min):) null/\1 0/' kubectl='kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system'
case " $* " in
  *' init --'*) sed -i -E "$no_limits" kubeone/cfg/*.yaml ;;
  *' upgrade apply '*) $kubectl get configmap kube-proxy -o yaml | sed -E "$no_limits" | $kubectl replace -f - ;; # KubeOne has rewritten it
esac
case " $* " in
  *' init --'* | *' preflight '* | *' join '* | *' upgrade '*) set -- "$@" --ignore-preflight-errors=SystemVerification,Swap,Mem,NumCPU ;;
esac
exec /usr/bin/kubeadm "$@"
END
  done
}

hosts() { local node; for node; do echo "  - {publicAddress: $(address "$node"), sshUsername: root, sshPrivateKeyFile: \"$LAB_KEY\"}"; done; }

apply() {
  cat >"$work/kubeone.yaml" <<END
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: bench
versions: {kubernetes: "$version"}
cloudProvider: {none: {}}
controlPlane:
  hosts:
$(hosts master-1)
staticWorkers:
  hosts:
$(hosts "${workers[@]}")
clusterNetwork: {podSubnet: 10.244.0.0/16, cni: {external: {}}}
systemPackages: {configureRepositories: false}
containerRuntime: {containerd: {registries: {registry.k8s.io: {mirrors: ["$LAB_REGISTRY"]}, docker.io: {mirrors: ["$LAB_REGISTRY"]}}}}
# Work that kha does not do here either.
machineController: {deploy: false}
operatingSystemManager: {deploy: false}
features: {nodeLocalDNS: {deploy: false}, metricsServer: {enable: false}, coreDNS: {deployPodDisruptionBudget: false}}
END
  "$lab" exec -- env -C "$work" NO_PROXY='*' "$cache/peers/kubeone" apply --auto-approve --manifest kubeone.yaml || return
  # Notes a repeated task beside the figures, because its pause is part of the time.
  ! grep -q 'Retrying task' "$work/$1.log" || echo "kubeone repeated a task in the stage $1, after a pause of 10 s or more" >>"$work/figures"
}
