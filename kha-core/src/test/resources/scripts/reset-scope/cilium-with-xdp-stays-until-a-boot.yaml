# An XDP program that has lost its maps would drop all of the host's traffic.
command: [bash, -c, {constant: ResetScope.SURVEY}, reset-scope]
arguments: [/var/lib/etcd]
files:
  /sys/fs/bpf/tc/globals/cilium_ipcache_v2: ''
answers:
  tc *: ''
  ip -o link: |
    echo '2: eth0: <BROADCAST,UP> mtu 1500 xdp qdisc mq'
  ip rule: ''
reliable:
  ip rule: a failure leaves Cilium to a boot
  ip -o link: a failure leaves Cilium to a boot
calls: [ip -o link, ...]
output: "boot Cilium\n"
