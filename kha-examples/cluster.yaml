# yaml-language-server: $schema=../kha-core/src/main/resources/io/kha/cluster.schema.json
name: prod
kubernetes: 1.37.4
masters: [192.168.60.71, 192.168.60.72, 192.168.60.73]
workers:
  - 192.168.60.81
  - {name: worker-2, address: 192.168.60.82, port: 2222}
endpoint:
  vip: 192.168.60.80
network:
  flannel: 10.244.0.0/16
etcd:
  stacked: false
