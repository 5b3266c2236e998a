use: ordinary
answers: {as_master get --raw /readyz: echo 'etcd failed' >&2; exit 1}
calls: [as_master get --raw /readyz]
exit: 1
output: 'kube-apiserver does not work after its restart: etcd failed'
after: {/etc/kubernetes/manifests/kube-apiserver.yaml: {has: io.kha/restarted}}
