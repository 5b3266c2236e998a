defining: {etcdctl: [/usr/local/bin/etcdctl, '--endpoints=https://10.0.0.11:2379']}
short: {etcdctl: '/usr/local/bin/etcdctl --endpoints=https://10.0.0.11:2379'}
helpers: |
  refuse() { echo "Error: etcdserver: $1" >&2 && exit 1; }
