given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another configuration"}}}
but: {m1: {commands: {'env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379,*': '{"header":{"member_id":1},"members":[{"ID":9372538179322589801,"name":"m1","peerURLs":["https://10.0.0.1:2380"],"clientURLs":["https://10.0.0.1:2379"]},{"ID":101,"name":"m2","peerURLs":["https://10.0.0.2:2380"],"clientURLs":["https://10.0.0.2:2379"]},{"ID":102,"name":"m3","peerURLs":["https://10.0.0.3:2380"],"clientURLs":["https://10.0.0.3:2379"]}]}'}}}
expect: satisfied
