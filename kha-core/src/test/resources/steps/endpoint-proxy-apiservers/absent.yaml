cluster: {proxy: 8443}
on: w1
expect:
  change: kha-apiservers is missing or runs with another configuration
  ops:
    - write /etc/kha/apiservers/all.conf 0644
    - write /etc/systemd/system/kha-apiservers.service 0644
    - write /usr/local/sbin/kha-apiservers 0755
    - write /etc/systemd/system/kha-apiservers.service.d/50-kha.conf 0644
    - "systemd: reload kha-apiservers.service"
    - "systemd: enable kha-apiservers.service"
    - "systemd: restart kha-apiservers.service"
  contents:
    /etc/kha/apiservers/all.conf: ["server 10.0.0.3:6443 max_fails=0 backup;"]
