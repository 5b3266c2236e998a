arguments: [m2]
defining: {etcdctl: [/usr/local/bin/etcdctl, '--endpoints=https://10.0.0.12:2379']}
answers:
  /usr/local/bin/etcdctl --endpoints=* --command-timeout=20m defrag: echo >/state/defragmented
calls: [/usr/local/bin/etcdctl * defrag]
after: {/state/defragmented: ''}
