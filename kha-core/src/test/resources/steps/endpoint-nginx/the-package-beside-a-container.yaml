cluster: {kubernetes: 1.19.16, runtime: docker, endpoint: packaged}
given: {m1: {containers: {kha-nginx: {running: true}}}}
expect:
  change: the load balancer is missing or runs with another configuration
  ops:
    - "write /etc/kha/apiservers/ready.conf 0644"
    - "systemd: disable nginx.service"
    - "write /etc/kha/nginx.conf 0644"
    - "write /etc/systemd/system/kha-nginx.service 0644"
    - "write /etc/systemd/system/kha-nginx.service.d/50-kha.conf 0644"
    - "systemd: reload kha-nginx.service"
    - "systemd: enable kha-nginx.service"
    - "run docker stop kha-nginx"
    - "run docker rm kha-nginx"
    - "systemd: restart kha-nginx.service"
