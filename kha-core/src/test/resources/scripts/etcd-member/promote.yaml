# The learner needs longer than the minute that other changes get.
use: etcd-members
arguments: [promote, 'https://10.0.0.12:2380']
files: {/state/members/m2: "e3308ad6cb643048, started, m2, https://10.0.0.12:2380, https://10.0.0.12:2379, true\n"}
answers:
  etcdctl member promote e3308ad6cb643048: |
    now && ((now > 100)) || refuse 'can only promote a learner member which is in sync with leader'
    sed -i s/true/false/ /state/members/m2
calls: [etcdctl member list, etcdctl member promote *]
after: {/state/members/m2: {has: ', false'}}
again: {calls: [etcdctl member list]}
