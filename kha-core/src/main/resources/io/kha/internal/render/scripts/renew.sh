# plan: $2.., restart the control plane, and see the new certificate at $1
# Renews kubeadm's certificates by the given command, and has the kubelet start the control plane's programs anew.
apiserver=$1
shift
renew() {
  local name
  for name in apiserver apiserver-kubelet-client front-proxy-client admin.conf controller-manager.conf scheduler.conf; do "$@" $name; done
  # A stacked etcd reads its certificates for each connection, and needs no restart.
  [ ! -e /etc/kubernetes/manifests/etcd.yaml ] || for name in etcd-{server,peer,healthcheck-client} apiserver-etcd-client; do "$@" "$name"; done
}
guarded renew "$@"

restart() {
  end "$1"
  within 360 "the kubelet has not started $1 again" process "$1"
}
restart kube-apiserver
# With the file as the only authority, only this very certificate is accepted.
pinned=/run/kha-renewed.conf
trap 'rm -f $pinned' EXIT
(umask 077 && sed 's|certificate-authority-data: .*|certificate-authority: /etc/kubernetes/pki/apiserver.crt|' /etc/kubernetes/admin.conf >$pinned)
within 360 'the apiserver does not answer with its new certificate' as_admin --kubeconfig $pinned --server "$apiserver" get --raw /healthz
restart kube-controller-manager
restart kube-scheduler
