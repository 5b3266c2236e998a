# plan: rewrite kubeadm-config, if the backup's has another kind of etcd or another version than $2
# effect: none: the plan tells of the restore as a whole
within 120 'the ConfigMap kubeadm-config cannot be read' as_master -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
stored=$said
# Masters join with the version in the ConfigMap. That changes last, so that the next run finds the work again.
if ! grep -qxF "kubernetesVersion: $2" <<<"$stored"; then
  within 120 'the API does not answer' system get daemonset/kube-proxy --ignore-not-found \
    -o 'jsonpath=image={.spec.template.spec.containers[?(@.name=="kube-proxy")].image}'
  [[ ! $said =~ image=(.+):v1\.[0-9.]+$ ]] || set_image daemonset/kube-proxy "${BASH_REMATCH[1]}:$2"
elif grep -q "^ *$1:" <<<"$stored"; then
  exit 0
fi
within 180 'the ConfigMap kubeadm-config cannot be written' upload_config
