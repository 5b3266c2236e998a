# The package's nginx closes its port at once, and takes seconds to end. keepalived's own step follows, and waits.
done: [m1]
but:
  m1:
    files:
      /etc/systemd/system/nginx.service.d/50-kha.conf: of kha
      /etc/systemd/system/keepalived.service.d/50-kha.conf: of kha
      /etc/keepalived/keepalived.conf: "# Written by kha.\nunicast_peer {\n10.0.0.2\n}"
    units: {nginx.service: disabled active, kha-nginx.service: enabled inactive, keepalived.service: enabled active}
expect:
  change: the load balancer is missing or runs with another configuration
  ops:
    - "systemd: restart keepalived.service"
    - "systemd: stop nginx.service"
    - "systemd: restart kha-nginx.service"
    - remove /etc/systemd/system/nginx.service.d/50-kha.conf
    - "systemd: reload nginx.service"
