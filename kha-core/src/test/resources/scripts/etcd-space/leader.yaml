# The first other member has no vote, and the second is down.
use: ordinary
files: {/state/leader: "10276657743932975437\n"}
answers:
  etcdctl member list: |
    echo '1a, started, m4, https://10.0.0.14:2380, https://10.0.0.14:2379, true'
    echo '2b, started, m2, https://10.0.0.12:2380, https://10.0.0.12:2379, false'
    echo '8e9e05c52164694d, started, m1, https://10.0.0.11:2380, https://10.0.0.11:2379, false'
    echo 'c3, started, m3, https://10.0.0.13:2380, https://10.0.0.13:2379, false'
  etcdctl move-leader 2b: refuse 'request timed out, leader transfer took too long'
  etcdctl move-leader c3: echo 195 >/state/leader
tolerated: {etcdctl move-leader *: a full etcd is repaired even if no other member takes the lead}
calls: [..., etcdctl member list, etcdctl move-leader 2b, etcdctl move-leader c3, etcdctl * defrag, etcdctl endpoint status *]
after: {/state/compacted: '', /state/file-mib: '300', /state/leader: '195'}
