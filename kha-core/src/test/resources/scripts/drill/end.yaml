# The program stays while another part of the host needs it to come back.
use: begin
arguments: [end, container, kha-etcd]
files:
  /etc/systemd/system/kha-drill-kha-etcd.service: ''
  /etc/systemd/system/kha-drill-kubelet.service: ''
  /run/kha-drill-kha-etcd: '1000'
answers:
  systemctl stop kha-drill-kha-etcd.service:
  docker start kha-etcd: touch /state/started
  systemctl daemon-reload:
calls: [systemctl stop *, docker start kha-etcd, systemctl daemon-reload]
after: {/etc/systemd/system/kha-drill-kha-etcd.service: null, /run/kha-drill-kha-etcd: null, /state/started: ''}
