name: demo
kubernetes: 1.37.4
masters: [192.168.60.71, 192.168.60.72, 192.168.60.73]
workers: [192.168.60.74, 192.168.60.75]
endpoint:
  vip: 192.168.60.80
network:
  flannel: 10.244.0.0/16
etcd:
  stacked: false
