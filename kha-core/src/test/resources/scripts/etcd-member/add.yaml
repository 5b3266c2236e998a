# etcd refuses at first, and then its answer is lost. No second member is added.
use: etcd-members
arguments: [add, 'https://10.0.0.12:2380']
answers:
  etcdctl member add learner --learner --peer-urls=https://10.0.0.12:2380: |
    now && ((now >= 2)) || refuse 'unhealthy cluster'
    echo 'e3308ad6cb643048, unstarted, , https://10.0.0.12:2380, , true' >>/state/members/m2
    refuse 'request timed out'
calls: [etcdctl member list, etcdctl member add *]
after: {/state/members/m2: 'e3308ad6cb643048, unstarted, , https://10.0.0.12:2380, , true'}
again: {calls: [etcdctl member list]}
