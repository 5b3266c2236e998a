use: kubeadms-image
arguments: [docker, 'etcd:v3.6.14', '', '', etcd, --a=b]
answers:
  docker image inspect etcd:v3.6.14: ''
  docker run *: exit 1
calls: [docker image inspect *, 'docker run --rm --network=none --entrypoint= etcd:v3.6.14 etcd --a=b --data-dir=/dev/null']
