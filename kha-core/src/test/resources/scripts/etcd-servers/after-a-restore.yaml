# The API answers only with the new list, and has no ConfigMap of kubeadm.
use: member-added
arguments: ['https://10.0.0.11:2379,https://10.0.0.12:2379', down]
files: {/state/kubeadm-config: null}
calls: [as_master get --raw /readyz, as_admin -n kube-system get configmap kubeadm-config *]
after: {/etc/kubernetes/manifests/kube-apiserver.yaml: {has: 'https://10.0.0.12:2379'}}
