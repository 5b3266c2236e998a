# A stacked master on which kubeadm still upgrades.
use: moves
arguments: [/var/lib/etcd, /var/lib/kha/restore-kept/1, '201', 10.244.0.0/16]
defining: {wipe: [reset-host]}
files:
  /var/lib/etcd/member/snap/db: present
  /var/lib/kha/etcd-formed: ''
  /var/lib/kha/runs/upgrade/intent: ''
  /etc/kubernetes/pki/ca.key: key
  /etc/kubernetes/pki/kha-encryption.yaml: secret
answers:
  cp *: real cp "$@"
  df *: printf 'head\ndisk 1 1 9999999\n'
  du *: printf '4096\tmember\n'
  systemctl show -p ActiveState kha-upgrade.service: if [ -e /state/stopped ]; then echo ActiveState=inactive; else echo ActiveState=active; fi
  systemctl kill --kill-who=main kha-upgrade.service: touch /state/stopped
  reset-host /var/lib/etcd 201 10.244.0.0/16 without-data: real rm -f /etc/kubernetes/pki/kha-encryption.yaml
calls: [..., systemctl kill *, ..., reset-host *, ..., cp -a /var/lib/etcd/member/. *, sync *, mv *, sync *, rm -rf /var/lib/etcd/member, ...]
after:
  /state/stopped: ''
  /var/lib/etcd/member/*: null
  /var/lib/kha/etcd-formed: null
  /etc/kubernetes/pki/kha-encryption.yaml: null
  /var/lib/kha/restore-kept/1/member/snap/db: present
  /var/lib/kha/restore-kept/1/pki/ca.key: key
  /var/lib/kha/restore-kept/1/pki/kha-encryption.yaml: secret
