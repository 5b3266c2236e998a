# A file that cannot be read, as one that has just been removed, is not taken for an empty one.
command: [/usr/bin/setpriv, '--bounding-set=-dac_override,-dac_read_search', {constant: NodeFilesWhole.FILES}]
files:
  /var/lib/kubelet/pki/kubelet.key: "a key\n"
  /etc/kubernetes/kubelet.conf: "a kubeconfig\n"
start: chmod 0 /var/lib/kubelet/pki/kubelet.key /etc/kubernetes/kubelet.conf
calls: []
output: ''
