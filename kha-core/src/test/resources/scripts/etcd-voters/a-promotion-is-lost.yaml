# The metadata is from etcd 3.6.5: two voters, and 870e4db7705fb2c3 as a learner.
command: [bash, -c, {template: etcd-voters}, etcd-voters]
arguments: [/var/lib/etcd/member]
files:
  /var/lib/etcd/member/snap/1-1.snap: older
  /state/members: |
    {"Path":"/0/members/4/raftAttributes","Value":"{\"peerURLs\":[],\"isLearner\":true}"}
    {"Path":"/0/members/3b86451ccf3ac1e8/raftAttributes","Value":"{\"peerURLs\":[]}"}
    {"Path":"/0/members/870e4db7705fb2c3/raftAttributes","Value":"{\"peerURLs\":[]}"}
    {"Path":"/0/members/ddd67b312462fd7b/raftAttributes","Value":"{\"peerURLs\":[]}"}
setup: |
  new=/var/lib/etcd/member/snap/2-c.snap
  printf '\x08\x01\x12\xf9\x02\x0a\xcc\x02' >>$new
  cat /state/members >>$new
  printf '\x12\x28\x0a\x22\x08\xe8\x83\xeb\xf9\xcc\xa3\x91\xc3\x3b\x08\xfb\xfa\x8b\xa3\x92\xe6\x9e\xeb\xdd\x01' >>$new
  printf '\x10\xc3\xe5\xfe\x82\xf7\xb6\x93\x87\x87\x01\x28\x00\x10\x0c\x18\x02' >>$new
calls: []
output: |-
  raft 3b86451ccf3ac1e8
  raft ddd67b312462fd7b
  listed 3b86451ccf3ac1e8
  listed 870e4db7705fb2c3
  listed ddd67b312462fd7b
