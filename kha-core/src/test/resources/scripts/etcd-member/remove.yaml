use: etcd-members
arguments: [remove, 'https://10.0.0.12:2380']
files: {/state/members/m2: "e3308ad6cb643048, started, m2, https://10.0.0.12:2380, https://10.0.0.12:2379, false\n"}
answers:
  etcdctl member remove e3308ad6cb643048: rm /state/members/m2
calls: [etcdctl member list, etcdctl endpoint status -w json, etcdctl member remove *]
after: {/state/members/m2: null}
again: {calls: [etcdctl member list]}
