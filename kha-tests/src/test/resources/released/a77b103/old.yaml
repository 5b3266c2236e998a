name: old
kubernetes: 1.7.0
masters:
  - 10.0.0.1
leaving:
  - 10.0.0.2
etcd:
  mode: unit
endpoint:
  existing: api.example.org
  port: 6443
network:
  flannel: 10.244.0.0/16
runtime: docker
programs: present
system:
  repositories:
    own.repo: |
      [own]
      gpgcheck=1
  update: true
  selinuxPermissive: true
  firewallOff: true
binaries:
  environmentFiles: true
  plainHttp: true
  ecdsa: true
  withoutDns: true
  flanneld: 0.14.0
  packages:
    - kubernetes
    - flannel
