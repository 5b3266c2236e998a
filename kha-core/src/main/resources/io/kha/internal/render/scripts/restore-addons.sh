# plan: give kubeadm-config and the backup's add-ons the definition's settings
# shellcheck disable=SC2154 # addons.sh sets these variables
within 180 'the ConfigMap kubeadm-config cannot be written' upload_config
if addon daemonset/kube-proxy; then
  within 60 'kube-proxy cannot be given its settings' configure_kube_proxy
  set_image daemonset/kube-proxy "$wanted"
fi
# Another version than kubeadm's is the user's choice.
if addon deployment/coredns && [ "${has##*:}" = "${wanted##*:}" ]; then set_image deployment/coredns "$wanted"; fi
