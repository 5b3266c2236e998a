cluster: {hardening: cis}
given:
  m1: {units: {kubelet.service: enabled}, commands: {getent *: {exit: 2}}}
expect:
  change: the host is not hardened
  ops:
    - write /var/lib/kha/settings/hardening 0644
    - run groupadd --system etcd
    - run useradd --system --gid=etcd --no-create-home --home-dir=/var/lib/etcd --shell=/usr/sbin/nologin etcd
    - write /var/lib/kha/unfinished-hardening 0644
    - write /etc/systemd/system/kubelet.service.d/20-kha-hardening.conf 0644
    - 'systemd: reload kubelet.service'
    - remove /var/lib/kha/unfinished-hardening
proof: false
