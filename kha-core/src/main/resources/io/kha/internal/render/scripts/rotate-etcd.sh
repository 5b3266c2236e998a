# plan: bring kubeadm's etcd to $1: new certificates for issue-new, else a restart together with the apiserver
# effect: none: its step knows in which stages etcd restarts
if [ "$1" = issue-new ]; then
  guarded renew_each 'etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client' renew
else
  await_quorum
  end kube-apiserver # it uses only this member, so requests would stall; the kubelet starts it again
  replace_pod etcd await_quorum
fi
