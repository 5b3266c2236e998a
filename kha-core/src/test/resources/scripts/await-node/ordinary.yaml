# For two seconds the API still has what the node said before its reboot.
use: api
arguments: [w1, '10.0.0.10:8443', containerd]
defining: {kubelet: [command, kubelet]}
helpers: |
  node_says() { echo "Ready=True v1.36.2 $1 containerd://2.1.4"; }
answers:
  kubelet --version: echo Kubernetes v1.36.2
  as_node get node * -o 'jsonpath=Ready=*.kubeletVersion} {*.bootID} {*.containerRuntimeVersion}': |
    now; if ((now < 2)); then node_says former-boot; else node_says "$(</proc/sys/kernel/random/boot_id)"; fi
  systemctl is-active --quiet kubelet: now; ((now >= 2)) || touch /state/too-early
calls:
  - kubelet --version
  - as_node get node w1 *Ready=*
  - systemctl is-active --quiet kubelet
