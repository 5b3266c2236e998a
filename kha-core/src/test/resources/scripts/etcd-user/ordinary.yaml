use: control-plane
using: quorum
restarting: m1
arguments: [etcd, "# kha's hardening"]
defining: {hand_over: [/usr/local/bin/hand-over]}
files:
  /etc/kubernetes/manifests/etcd.yaml:
    mode: 600
    text: "metadata: {}\nspec:\n    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt\n  securityContext:\n    seccompProfile: {}\n"
answers:
  id -u etcd: echo 998
  id -u root: echo 0
  getent group etcd: echo etcd:x:997:x
  getent group root: echo root:x:0:x
  /usr/local/bin/hand-over: ''
  stat -c %u /proc/*: if grep -q runAsUser /tmp/manifest-etcd; then echo 998; else echo 0; fi
  systemctl restart kubelet: ''
calls: [id -u etcd, getent group etcd, /usr/local/bin/hand-over, 'stat -c %u /proc/*', kill kube-apiserver, /usr/local/bin/hand-over, ...]
after:
  /etc/kubernetes/manifests/etcd.yaml:
    has: "  securityContext:\n    runAsUser: 998 # kha's hardening\n    runAsGroup: 997 # kha's hardening\n    supplementalGroups: [0] # kha's hardening\n    seccompProfile"
