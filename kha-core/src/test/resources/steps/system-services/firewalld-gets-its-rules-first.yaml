cluster: {system: {services: [firewalld]}}
given:
  m1: {units: {firewalld.service: disabled}}
expect:
  change: firewalld.service does not run
  ops:
    - run firewall-offline-cmd -q --zone=trusted --add-source=10.0.0.1 --add-source=10.0.0.11 --add-source=10.0.0.2 --add-source=10.0.0.3 --add-source=10.244.0.0/16
    - run firewall-offline-cmd -q --add-port=6443/tcp --add-port=8443/tcp
    - "systemd: enable firewalld.service"
    - "systemd: start firewalld.service"
proof: false
