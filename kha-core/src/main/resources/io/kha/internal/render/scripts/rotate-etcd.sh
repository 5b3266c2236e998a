# plan: bring kubeadm's etcd to $1: new certificates for issue-new, else a restart together with the apiserver
# effect: none: its step knows in which stages etcd restarts
issue() { for name in etcd-{server,peer,healthcheck-client} apiserver-etcd-client; do renew "$name"; done; }
if [ "$1" = issue-new ]; then
  guarded issue
else
  end kube-apiserver # it uses only this member, so requests would stall; the kubelet starts it again
  replace_pod etcd
fi
