# The new masters have no keepalived yet.
done: [{on: m1, cluster: {masters: [m1]}}, {on: m1, step: endpoint/keepalived, cluster: {masters: [m1]}}]
expect:
  change: the load balancer is missing or runs with another configuration
  ops:
    - write /etc/kha/apiservers/ready.conf 0644
    - write /etc/kha/nginx.conf 0644
    - write /etc/systemd/system/kha-nginx.service.d/50-kha.conf 0644
    - "systemd: reload kha-nginx.service"
    - "systemd: restart kha-nginx.service"
