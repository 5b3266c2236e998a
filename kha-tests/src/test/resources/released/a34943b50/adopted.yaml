name: adopted
kubernetes: 1.35.6
masters:
  - 10.0.0.1
etcd:
  stacked: true
network: existing
programs: present
