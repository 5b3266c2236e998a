given:
  w1: {units: {firewalld.service: enabled}}
on: w1
expect:
  change: after a boot, firewalld would refuse traffic that the cluster needs
  ops:
    - run firewall-offline-cmd -q --zone=trusted --add-source=10.0.0.1 --add-source=10.0.0.11 --add-source=10.0.0.2 --add-source=10.0.0.3 --add-source=10.244.0.0/16
proof: false
