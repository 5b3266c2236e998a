arguments: [v1.34.3, sent, '', max-pods, node-labels]
answers:
  /usr/bin/kubelet.next --max-pods= --version: echo 'invalid argument "" for "--max-pods" flag' >&2; exit 1
  /usr/bin/kubelet.next --cloud-config= --version: "echo 'failed to parse kubelet flag: unknown flag: --cloud-config' >&2; exit 1"
  /usr/bin/kubelet.next *: echo Kubernetes v1.34.3
calls: [/usr/bin/kubelet.next --version, /usr/bin/kubelet.next --max-pods= --version, /usr/bin/kubelet.next --node-labels= --version]
output: ''
