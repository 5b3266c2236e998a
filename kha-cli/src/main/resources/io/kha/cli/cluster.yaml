# A cluster for kha. "kha plan" shows what it would take to get there, and
# "kha apply" does it. Add --simulated to try either without any host.
name: prod
kubernetes: 1.36.4

# Hosts by address or DNS name, or as {name: m1, address: 10.0.0.11, port: 22}.
# With three masters, the cluster outlives the loss of one.
masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]
workers: [10.0.0.21, 10.0.0.22]
# mastersRunPods: true

# How nodes reach the API. A proxy on every node works in any network.
# For one address that moves between the masters, write {vip: 10.0.0.10}.
endpoint: nodeProxy

# The pods' addresses, which must not overlap with those of the hosts.
network: {flannel: 10.244.0.0/16}

# kubeadm runs etcd on the masters.
etcd: {stacked: true}

# This machine downloads Kubernetes and the other programs from their projects'
# sites, and sends them to the hosts. To use a mirror or a proxy:
# downloads:
#   mirror: https://files.example.org
#   proxy: http://proxy.example.org:3128
