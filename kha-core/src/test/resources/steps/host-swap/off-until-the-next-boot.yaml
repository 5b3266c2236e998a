given:
  m1: {files: {/etc/fstab: "/swapfile none swap sw 0 0\n"}}
expect:
  change: swap is on
  ops:
    - write /etc/fstab 0644
    - "systemd: mask swap.target"
    - write /etc/systemd/system/kubelet.service.d/20-kha-swap.conf 0644
