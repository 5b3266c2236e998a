# m1's etcd has the voters m2 and m3, and a learner. m3 is off for the first minute. A member serves unless `serves` fails for its address.
using: quorum
functions: |
  own_member=https://127.0.0.1:2379
defining: {etcd_ctl: [etcdctl], etcd_health: [etcdctl, endpoint, health]}
helpers: |
  serves() { now; [[ $1 != 10.0.0.13 ]] || ((now >= 60)); }
  members() {
    for n in 1 2 3; do echo "a$n, started, m$n, https://10.0.0.1$n:2380, https://10.0.0.1$n:2379, false"; done
    echo 'a4, started, m4, https://10.0.0.14:2380, https://10.0.0.14:2379, true'
  }
answers:
  etcdctl --endpoints=* endpoint status: echo 'https://127.0.0.1:2379, a1, 3.5.21, 20 kB, false, false, 2, 9, 9, '
  etcdctl --endpoints=* member list: ': >/tmp/asked; members'
  etcdctl endpoint health --endpoints=*: address=${3##*/}; serves "${address%:*}"
