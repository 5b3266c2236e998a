cluster: {kubernetes: 1.19.16, runtime: docker}
done: [m1, {on: m1, step: endpoint/keepalived}]
but: {m1: {containers: {kha-nginx: {labels: {io.kha.config: old}}}}}
expect:
  change: the load balancer is missing or runs with another configuration
  ops:
    - "systemd: restart kha-keepalived.service"
    - "docker run kha-nginx nginx:1.28"
    - "wait until keepalived can take the VIP again: its check passes for five seconds"
