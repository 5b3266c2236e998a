done: [{on: m1, cluster: {etcd-args: {quota-backend-bytes: "8589934592"}}}]
but: {m1: {commands: {'env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379,*': '{"header":{"member_id":1},"members":[{"ID":9372538179322589801,"name":"m1","peerURLs":["https://10.0.0.1:2380"]},{"ID":101,"name":"m2","peerURLs":["https://m2.example.org:2380"]},{"ID":102,"name":"","peerURLs":["https://10.0.0.3:2380"]}]}'}}}
expect:
  change: the member runs with another configuration
  ops:
    - wait until the other etcd members are healthy
    - mkdir /var/lib/etcd 0700
    - write /etc/systemd/system/kha-etcd.service 0644
    - "systemd: reload kha-etcd.service"
    - "systemd: enable kha-etcd.service"
    - "systemd: restart kha-etcd.service"
    - wait until etcd has a quorum and m1 takes part
