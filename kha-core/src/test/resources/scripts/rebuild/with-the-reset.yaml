# What the real reset deletes and spares with the lists of a rebuild.
arguments: [/var/lib/etcd, /var/lib/kha/restore-kept/1, '107', 10.244.0.0/16]
using: reset
files:
  /var/lib/etcd/member/db: present
  /state/containers: ''
  /etc/kubernetes/admin.conf: goes
  /etc/kubernetes/kubelet.conf: goes
  /etc/kubernetes/manifests/etcd.yaml: goes
  /etc/kubernetes/pki/apiserver-etcd-client.key: goes
  /var/lib/kubelet/config.yaml: goes
  /var/lib/kha/control-plane: goes
  /var/lib/kha/etcd-formed: goes
  /var/lib/kha/unfinished-control-plane: goes
  /var/lib/kha/unfinished-rotation: goes
  /etc/kubernetes/pki/ca.key: stays
  /etc/kubernetes/manifests/own.yaml: stays
  /etc/kha/snapshot-folders: stays
  /var/lib/etcd/before-restore/db: stays
  /var/lib/kha/backups/one/000000: stays
  /var/lib/kha/settings/history.json.gz: stays
  /var/lib/kha/restore-wiping: stays
  /var/lib/kha/unfinished-restore: stays
answers:
  df -Pk *: printf 'head\ndisk 1 1 9999999\n'
  du *: printf '4096\tmember\n'
  systemctl cat kubelet: exit 1
  systemctl disable --now *: echo off >"/state/$3"
  systemctl is-active --quiet docker: ''
  systemctl is-active *: exit 3
  systemctl daemon-reload: ''
  docker ps -aq *: cat /state/containers
  docker rm -f kha-nginx: ': >/state/containers'
  ip * route show *: ''
  getent passwd: printf '%s\n' root:x:0:0::/root:/bin/bash ann:x:1:1::/home/ann:/bin/bash
reliable: {'*': the cases of reset and the ordinary one let each call fail}
calls: [...]
after:
  /var/lib/etcd/member/*: null
  /var/lib/kha/restore-kept/1/member/db: present
  /var/lib/kha/restore-kept/1/pki/*: {}
  /etc/kubernetes/admin.conf: null
  /etc/kubernetes/kubelet.conf: null
  /etc/kubernetes/manifests/etcd.yaml: null
  /etc/kubernetes/pki/apiserver-etcd-client.key: null
  /var/lib/kubelet/config.yaml: null
  /var/lib/kha/control-plane: null
  /var/lib/kha/etcd-formed: null
  /var/lib/kha/unfinished-control-plane: null
  /var/lib/kha/unfinished-rotation: null
