# A recent Cilium goes without a boot. Another program's filter, rule and pin stay.
arguments: [/var/lib/etcd, '107', 10.244.0.0/16]
using: reset-scope
files:
  /etc/sysctl.d/99-zzz-override_cilium.conf: net.ipv4.conf.all.rp_filter = 0
  /sys/fs/bpf/cilium/devices/eth0/links/cil_from_netdev: a pinned link
  /sys/fs/bpf/tc/globals/cilium_calls_netdev_00002: needed by the programs on eth0
  /sys/fs/bpf/tc/globals/cilium_ipcache_v2: a map of Cilium 1.18 and later
  /sys/fs/bpf/tc/globals/other: a map
  /state/eth0-ingress: |
    filter protocol all pref 1 bpf chain 0 handle 0x1 cil_from_netdev-eth0 direct-action not_in_hw id 96 tag 5a3c0e1f jited
    filter protocol all pref 2 bpf chain 0 handle 0x1 monitor.o:[tc] direct-action not_in_hw id 12 tag 77aa01c3 jited
  /state/rules: |
    9: from all fwmark 0x200/0xf00 lookup 2004
    100: from all lookup local
    200: from 10.1.0.5 lookup 2005
    32766: from all lookup main
  /state/2004: local default dev lo
setup: cd /sys/class/net; touch eth0 cilium_host lxc_health
answers:
  systemctl daemon-reload: ''
  systemctl *: exit 3
  ip -o link: |
    echo '2: eth0: <BROADCAST,UP> mtu 1500 qdisc noqueue'
  tc filter show dev eth0 ingress: cat /state/eth0-ingress
  tc filter show dev eth0 egress: ''
  tc filter delete dev eth0 ingress pref 1 handle 1 bpf: sed -i 1d /state/eth0-ingress
  ip rule: cat /state/rules
  ip -4 rule show: cat /state/rules
  ip -6 rule show: ''
  ip -4 route show table 2004: '[ ! -e /state/2004 ] || cat /state/2004'
  ip * route show *: ''
  ip -4 route flush table 2004: rm /state/2004
  ip -4 rule delete pref 9 table 2004: sed -i /2004$/d /state/rules
  ip -4 rule add pref 0 table local protocol kernel: |
    sed -i '1i 0: from all lookup local' /state/rules
  ip -4 rule delete pref 100 table local: sed -i /^100:/d /state/rules
  ip link delete *: rm "/sys/class/net/$3"
reliable:
  systemctl *: a failure means that there is no such unit
  ip -o link: a failure leaves Cilium to a boot
  ip rule: a failure leaves Cilium to a boot
  ip -6 rule show: a failure means that the host lacks this family of addresses
  ip * route show *: a failure means that the host lacks this family of addresses
calls: [..., ip link delete cilium_host, ..., tc filter delete *, ..., ip -4 rule add *, ip -4 rule delete pref 100 table local, ...]
output: ''
after:
  /etc/sysctl.d/99-zzz-override_cilium.conf: null
  /sys/class/net/cilium_host: null
  /sys/fs/bpf/cilium*: null
  /sys/fs/bpf/tc/globals/cilium_*: null
  /state/2004: null
  /state/eth0-ingress: {has: monitor.o, lacks: cil_}
  /state/rules: |
    0: from all lookup local
    200: from 10.1.0.5 lookup 2005
    32766: from all lookup main
