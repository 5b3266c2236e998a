arguments: [docker, 'quay.io/coreos/etcd:v3.6.14', '', '']
answers:
  docker image inspect quay.io/coreos/etcd:v3.6.14: test -e /state/image
  docker pull quay.io/coreos/etcd:v3.6.14: echo etcd >/state/image
calls: [docker image inspect *, docker pull *]
after: {/state/image: etcd}
again:
  calls: [docker image inspect *]
