# Nothing is pulled while a plan is made.
use: docker
answers:
  docker image inspect etcd:v3.6.14: exit 1
calls: [docker image inspect *]
exit: 127
