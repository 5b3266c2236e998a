use: etcd-versions-of-a-stopped-member
answers:
  systemctl is-active *: ''
  systemctl show --value -p MainPID kha-etcd: echo 4711
helpers: |
  function /proc/4711/exe { echo 'etcd Version: 3.5.34'; }
calls: [..., /usr/local/bin/etcd.new --version]
output: "running 3.5.34\nnew 3.6.5\n"
