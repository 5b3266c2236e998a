command: [bash, -c, {constant: EtcdVersions.ASK}, etcd-versions]
arguments: [/usr/local/bin/etcd.new]
files:
  /etc/systemd/system/kha-etcd.service: "[Service]\nExecStart=/usr/local/bin/etcd --name=m1\n"
answers:
  systemctl is-active *: exit 3
  /usr/local/bin/etcd --version: |
    printf '%s\n' 'etcd Version: 3.5.36' 'Go Version: go1.24.1'
  /usr/local/bin/etcd.new --version: |
    echo 'etcd Version: 3.6.5'
reliable:
  '*': EtcdVersions refuses an answer that lacks a line
calls: [systemctl is-active --quiet kha-etcd, /usr/local/bin/etcd --version, /usr/local/bin/etcd.new --version]
output: "stopped 3.5.36\nnew 3.6.5\n"
