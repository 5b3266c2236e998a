cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
done:
  - on: m1
    cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
    inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
but:
  m1:
    files: {/usr/local/bin/containerd: absent, /etc/kubernetes/kubelet.conf: x}
    units: {containerd.service: enabled failed}
expect:
  change: /usr/local/bin/containerd is missing or differs
  ops:
    - write /usr/local/bin/containerd 0755
    - "systemd: reload containerd.service"
