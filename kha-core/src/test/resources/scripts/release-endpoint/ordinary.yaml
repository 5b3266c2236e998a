use: api
restarting: m1
arguments: [kha-keepalived.service, kha-nginx]
files: {/state/kha-keepalived.service: "start\n", /state/kha-nginx: "start\n"}
answers:
  systemctl * kha-keepalived.service: echo "${call#* }" | cut -d' ' -f1 >/state/kha-keepalived.service
  docker * kha-nginx: echo "${call#* }" | cut -d' ' -f1 >/state/kha-nginx
  as_node -n kube-node-lease *: ''
calls:
  - as_node -n kube-node-lease get lease m1 *
  - systemctl stop kha-keepalived.service
  - docker stop kha-nginx
  - as_node -n kube-node-lease get lease m1 *
after: {/state/kha-keepalived.service: stop, /state/kha-nginx: stop}
