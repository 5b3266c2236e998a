# The unit starts again when the host boots, and then puts the pod back.
use: begin
arguments: [stop, pod, etcd]
files: {/etc/kubernetes/manifests/: {}, /etc/kubernetes/kha-drill-etcd.yaml: the manifest, /etc/systemd/system/kha-drill-etcd.service: ''}
exit: 1
after:
  /etc/kubernetes/manifests/etcd.yaml: the manifest
  /etc/kubernetes/kha-drill-etcd.yaml: null
  /etc/systemd/system/kha-drill-etcd.service: null
  /usr/local/sbin/kha-drill: null
