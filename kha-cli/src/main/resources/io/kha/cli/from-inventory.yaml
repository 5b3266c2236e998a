# Hosts, pools and SSH settings come from your inventory. So do the version and
# the networks, if kha init listed their variables. Other values are examples,
# such as CIDRs that have room for all nodes and contain none of the hosts.
# Check the endpoint, the CIDRs and the etcd layout before the first apply,
# because most changes to them are refused once the cluster runs.
