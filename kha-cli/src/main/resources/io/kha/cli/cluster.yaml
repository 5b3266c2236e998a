# The definition of a cluster. "kha plan" shows what would change on the hosts,
# and "kha apply" makes the changes. Add --simulated to try either without hosts.
name: prod
kubernetes: 1.37.4

# Control plane nodes (masters) and workers: IP addresses, DNS names, or
# {name: m1, address: 10.0.0.11, port: 22}. Three masters tolerate one failure.
# You can add and remove hosts later, but a master cannot change its address.
masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]
workers: [10.0.0.21, 10.0.0.22]
# mastersRunPods: true

# kha logs in as root, which cloud images do not allow. Other users need sudo.
# ssh: {user: ubuntu}

# How nodes reach the API server. nodeProxy runs a load balancer on every node
# and works in any network, but your own kubeconfig then points to one master.
# For a virtual IP that moves between the masters, write {vip: 10.0.0.10}.
# A running cluster of kubeadm can switch between them later.
endpoint: nodeProxy

# The CNI plugin and the pod CIDR, which must not overlap your other networks.
# The pod CIDR, the service CIDR and the DNS domain cannot be changed later.
network: {flannel: 10.244.0.0/16}

# Stacked etcd runs as a static pod on each master. Switching to external etcd
# later means rebuilding the cluster from a backup.
etcd: {stacked: true}

# kha downloads the binaries to this machine from their projects' sites, and
# uploads them to the hosts. To use a mirror or a proxy:
# downloads:
#   mirror: https://files.example.org
#   proxy: http://proxy.example.org:3128
