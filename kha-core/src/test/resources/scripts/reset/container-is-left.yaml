arguments: [/var/lib/etcd, '107', 10.244.0.0/16]
using: reset-scope
answers:
  systemctl is-active --quiet docker: ''
  systemctl daemon-reload: ''
  systemctl *: exit 3
  docker ps -aq *: echo c1
  docker rm -f c1: ''
  ip * route show *: ''
reliable:
  '*': the script fails anyway
calls: [..., docker rm -f c1, ...]
exit: 1
output: 'the reset could not remove these parts of the cluster:*the container c1'
