use: ordinary
files: {/var/lib/etcd/member/snap/0000000000000001-0000000000000001.snap: restored}
calls: [..., curl *, ...]
after: {/state/index: '11000', /var/lib/etcd/member/snap/*2711.snap: {}}
