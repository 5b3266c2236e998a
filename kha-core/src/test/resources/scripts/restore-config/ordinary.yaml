# The backup is from a cluster with an external etcd.
use: api
restarting: m1
using: [addons]
arguments: [local, v1.36.2]
defining: {documents: [printf, '%s', "kubernetesVersion: v1.36.2\netcd:\n  local:\n    dataDir: /var/lib/etcd\n"]}
files: {/state/config: "kubernetesVersion: v1.36.2\netcd:\n  external:\n    caFile: /ca.crt\nnetworking:\n  dnsDomain: cluster.local\n"}
answers:
  as_master -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration}*: cat /state/config
  kubeadm init phase upload-config kubeadm --config /run/kha-settings.yaml: cat "${!#}" >/state/config
calls: [as_master * get configmap *, as_master * get configmap *, kubeadm init phase upload-config *]
after: {/state/config: "kubernetesVersion: v1.36.2\netcd:\n  local:\n    dataDir: /var/lib/etcd", /run/kha-settings.yaml: {}}
again: {calls: [as_master * get configmap *]}
