# Hosts, pools and SSH settings come from your inventory. So do the version and
# the networks, if kha init listed their variables. Other values are examples,
# such as a pod CIDR that has room for all hosts and contains none of them.
# Check the endpoint, the CIDRs and the etcd layout before the first apply,
# because most changes to them are refused once the cluster runs.
