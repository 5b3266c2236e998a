# plan: write kubeadm-config anew, if the backup's has another kind of etcd
within 120 'the ConfigMap kubeadm-config cannot be read' as_master -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
grep -q "^ *$1:" <<<"$said" || within 180 'the ConfigMap kubeadm-config cannot be written' upload_config
