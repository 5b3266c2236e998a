cluster: {proxy: 7443}
on: w1
expect:
  change: the load balancer is missing or runs with another configuration
  ops:
    - write /etc/kha/apiservers/all.conf 0644
    - write /etc/kha/apiservers/ready.conf 0644
    - "systemd: disable nginx.service"
    - write /etc/kha/nginx.conf 0644
    - write /etc/systemd/system/kha-nginx.service 0644
    - write /etc/systemd/system/kha-nginx.service.d/50-kha.conf 0644
    - "systemd: reload kha-nginx.service"
    - "systemd: enable kha-nginx.service"
    - "systemd: restart kha-nginx.service"
  contents:
    /etc/kha/nginx.conf: ["listen 127.0.0.1:7443 ", "include /etc/kha/apiservers/all.conf;", "!10.0.0.", "!return"]
