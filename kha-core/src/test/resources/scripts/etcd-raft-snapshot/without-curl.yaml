use: ordinary
answers:
  curl *: exit 127
calls: [..., '/usr/local/bin/etcdctl --endpoints=https://127.0.0.1:2379,* endpoint health', ...]
after: {/state/index: '11000', /var/lib/etcd/member/snap/*2711.snap: {}}
