# A master with Docker that is a member of etcd, with all of kha's units and notes.
arguments: [/var/lib/etcd, '107', 10.244.0.0/16]
using: reset-scope
files:
  /etc/kubernetes/pki/ca.crt: authority
  /etc/keepalived/keepalived.conf: "# Written by kha\n"
  /etc/systemd/system/docker.service.d/kha-old-clients.conf: for Docker, which stays
  /etc/systemd/system/kha-etcd.service.d/50-kha.conf: digest
  /etc/systemd/system/kha-own.service: of the user
  /etc/systemd/system/kube-proxy.service: "# Written by kha for a cluster from binaries.\n"
  /etc/systemd/system/kubelet.service: of a package
  /etc/etcd/etcd.conf: of a package
  /root/.kube/config: "certificate-authority-data: YXV0aG9yaXR5\n server: prod\n"
  /home/ann/.kube/config: "certificate-authority-data: YXV0aG9yaXR5\n server: prod\n server: other\n"
  /var/lib/etcd/lost+found/: {}
  /var/lib/kha/cluster: prod
  /var/lib/kha/identity: one
  /state/containers: "kha-nginx\n"
setup: |
  mkdir -p /etc/{NetworkManager/{conf,dispatcher}.d,modules-load.d,sysctl.d} /var/lib/etcd/{member,restored,before-restore,undone-restore}
  mkdir -p /var/lib/kha/{backups,before-kubeadm,before-kubeadm.new,settings,snapshot-1}
  touch /etc/systemd/system/{kha-{keepalived,apiservers,nginx,etcd,pod-routes,drill-etcd}.service,docker.service.d/20-kha-etcd-data.conf} \
    /etc/{NetworkManager/{conf.d/kha.conf,dispatcher.d/50-kha-vip},modules-load.d/kha.conf,sysctl.d/zz-kha.conf,keepalived/kha-check} \
    /usr/local/sbin/kha-{apiservers,pod-routes,drill} /var/lib/etcd/{member/db,restored.db} \
    /var/lib/kha/{ca.crt,control-plane,etcd-formed,network-manager,rotation{,-pods},restore{,-former,.db.gz},flannel.env,dropped,updated,unfinished-upgrade}
answers:
  systemctl cat kubelet: exit 1
  systemctl is-active --quiet kubelet: ''
  systemctl stop kubelet: ''
  systemctl disable --now *: echo off >"/state/$3"
  systemctl is-active --quiet docker: ''
  systemctl is-active *: exit 3
  systemctl daemon-reload: ''
  docker ps -aq *: cat /state/containers
  docker rm -f kha-nginx: ': >/state/containers'
  ip * route show *: ''
  getent passwd: printf '%s\n' root:x:0:0::/root:/bin/bash ann:x:1:1::/home/ann:/bin/bash
reliable:
  systemctl is-active *: a failure means that the unit does not run
  systemctl cat *: a failure means that there is no such unit
calls:
  - systemctl disable --now kha-keepalived.service
  - systemctl disable --now kha-apiservers.service
  - systemctl disable --now kha-nginx.service
  - systemctl disable --now kha-etcd.service
  - systemctl disable --now kha-pod-routes.service
  - systemctl disable --now kha-drill-etcd.service
  - systemctl disable --now kube-proxy.service
  - ...
  - systemctl stop kubelet
  - ...
  - docker rm -f kha-nginx
  - ...
output: ''
after:
  /etc/kubernetes/pki*: null
  /etc/keepalived/k*: null
  /etc/NetworkManager/*kha*: null
  /etc/modules-load.d/kha.conf: null
  /etc/sysctl.d/zz-kha.conf: null
  /etc/systemd/system/docker.service.d/20-*: null
  /etc/systemd/system/kha-a*: null
  /etc/systemd/system/kha-d*: null
  /etc/systemd/system/kha-e*: null
  /etc/systemd/system/kha-k*: null
  /etc/systemd/system/kha-n*: null
  /etc/systemd/system/kha-p*: null
  /etc/systemd/system/kube-proxy.service: null
  /root/.kube/config: null
  /usr/local/sbin/kha-*: null
  /var/lib/etcd/member*: null
  /var/lib/etcd/*restore*: null
  /var/lib/kha/b*: null
  /var/lib/kha/ca.crt: null
  /var/lib/kha/control-plane: null
  /var/lib/kha/dropped: null
  /var/lib/kha/etcd-formed: null
  /var/lib/kha/flannel.env: null
  /var/lib/kha/network-manager: null
  /var/lib/kha/r*: null
  /var/lib/kha/s*: null
  /var/lib/kha/u*: null
  /state/containers: ''
  /state/*.service: 'off'
