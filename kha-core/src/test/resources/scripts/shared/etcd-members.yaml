# m1 is asked, and leads. A member is a file with its line of the list.
use: etcdctl
files:
  /state/members/m1: "8e9e05c52164694d, started, m1, https://10.0.0.11:2380, https://10.0.0.11:2379, false\n"
  /state/members/m9: "91bc3c398fb3c146, started, m9, https://10.0.0.120:2380, https://10.0.0.120:2379, false\n"
  /state/leader: "10276657743932975437\n"
answers:
  etcdctl member list: cat /state/members/*
  etcdctl endpoint status -w json: |
    echo '[{"Endpoint":"https://10.0.0.11:2379","Status":{"header":{"member_id":10276657743932975437},"leader":'"$(</state/leader)"',"raftIndex":6}}]'
  etcdctl endpoint status: echo 'https://10.0.0.11:2379, 8e9e05c52164694d, 3.5.21, 25 kB, false, false, 2, 6, 6, '
