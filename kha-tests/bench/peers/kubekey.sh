# shellcheck shell=bash disable=SC2034,SC2154 # sourced by run
extras=$cache/kubernetes/extras
needs=("$cache"/peers/{kk,helm})
controller=worker-3 # KubeKey edits /etc/sudoers of the machine that runs it

place() { put $controller "/root/kubekey/kubekey/$1/$2/amd64/$3"; } # KIND VERSION NAME
archive() { tar -C "$1" --transform "s|^|$2|" -chf - "${@:3}" | gzip -1; } # FOLDER PREFIX FILE..

prepare() {
  local each containerd runc cni helm crictl=v${old%.*}.0 etcd=v3.6.5 github=$LAB_SITE_FILES/github.com
  containerd=$(site_version containerd) runc=v$(site_version runc) cni=v$(site_version cni)
  helm=$("$cache/peers/helm" version --template '{{.Version}}')
  [ ! -x "$extras/crictl" ] || crictl=$("$extras/crictl" --version | cut -d' ' -f3)
  bridge_and_mirror
  # The hosts share the machine's kernel, whose swap, page cache, limits and watchdogs KubeKey must not change.
  for each in "${nodes[@]}"; do
    put "$each" /usr/local/sbin/sysctl 755 <<<$'#!/bin/sh\nexec /usr/sbin/sysctl --pattern ^net "$@"'
    "$lab" ssh "$each" 'ln -s /bin/true /usr/local/sbin/swapoff && ln -s /dev/null /etc/security/limits.d/99-kube.conf && mount --bind /dev/null /proc/sys/vm/drop_caches'
  done
  put $controller /usr/local/bin/kk 755 <"$cache/peers/kk"
  put $controller key 600 <"$LAB_KEY"
  for each in kubeadm kubelet kubectl; do place kube "v$old" $each <"$LAB_PROGRAMS/$each"; done
  place containerd "v$containerd" "containerd-$containerd-linux-amd64.tar.gz" <"$github/containerd/containerd/releases/download/v$containerd/containerd-static-$containerd-linux-amd64.tar.gz"
  place runc "$runc" runc.amd64 <"$github/opencontainers/runc/releases/download/$runc/runc.amd64"
  place cni/plugins "$cni" "cni-plugins-linux-amd64-$cni.tgz" <"$github/containernetworking/plugins/releases/download/$cni/cni-plugins-linux-amd64-$cni.tgz"
  if [ -d "$extras/etcd-3.6.5" ]; then
    archive "$extras/etcd-3.6.5" etcd-v3.6.5-linux-amd64/ etcd etcdctl etcdutl | place etcd $etcd etcd-$etcd-linux-amd64.tar.gz
  else
    etcd=v$(site_version etcd)
    place etcd "$etcd" "etcd-$etcd-linux-amd64.tar.gz" <"$github/etcd-io/etcd/releases/download/$etcd/etcd-$etcd-linux-amd64.tar.gz"
  fi
  archive "$LAB_PROGRAMS" '' crictl | place crictl "$crictl" "crictl-$crictl-linux-amd64.tar.gz"
  archive "$cache/peers" linux-amd64/ helm | place helm "$helm" "helm-$helm-linux-amd64.tar.gz"
  put $controller config.yaml <<END
apiVersion: kubekey.kubesphere.io/v1
kind: Config
spec:
  download: {fetch: false}
  kubernetes: {kube_version: v$old, helm_version: $helm, kube_proxy: {mode: iptables, config: {conntrack: {maxPerCore: 0, min: 0}}}}
  etcd: {etcd_version: $etcd}
  cri:
    containerd_version: v$containerd
    runc_version: $runc
    crictl_version: $crictl
    registry: {mirrors: []}
    containerd: {config: {plugins: {io.containerd.grpc.v1.cri: {registry: {config_path: /etc/containerd/certs.d}}}}}
  cni: {type: none, pod_cidr: 10.244.0.0/16, cni_plugins_version: $cni}
  # Work that kha does not do here either.
  native: {ntp: {enabled: false}, timezone: "", set_hostname: false}
  dns: {nodelocaldns: {enabled: false}}
  storage_class: {local: {enabled: false}}
END
}

apply() {
  local node hosts='' command='create cluster'
  [ "$1" != worker ] || command='add nodes --worker worker-2'
  for node in master-1 "${workers[@]}"; do
    hosts+="$node: {connector: {type: ssh, host: $(address "$node"), user: root, private_key: /root/key}, internal_ipv4: $(address "$node")}, "
  done
  "$lab" ssh $controller "cat >inventory.yaml && kk $command --workdir /root/kubekey -i inventory.yaml -c config.yaml" <<END
apiVersion: kubekey.kubesphere.io/v1
kind: Inventory
metadata: {name: default}
spec:
  hosts: {$hosts}
  groups:
    k8s_cluster: {groups: [kube_control_plane, kube_worker]}
    kube_control_plane: {hosts: [master-1]}
    kube_worker: {hosts: [worker-1]}
    etcd: {hosts: [master-1]}
END
}
