use: containerd
answers:
  ctr *: exit 127
  systemctl is-active --quiet docker:
  docker ps -q --filter name=^k8s_etcd_etcd-[^_]*_kube-system_: echo c1
  docker inspect --format {{.State.Pid}} c1: running etcd; echo "$pid"
calls: [ctr *, systemctl is-active *, docker ps *, docker inspect *]
output: <get><a key>
