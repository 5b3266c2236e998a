given:
  m1:
    files: {/etc/fstab: "# kha: UUID=22-22 none swap sw 0 0\n"}
    units: {kubelet.service: enabled active}
expect:
  change: swap may come back at the next boot
  ops:
    - "systemd: mask swap.target"
    - write /etc/systemd/system/kubelet.service.d/20-kha-swap.conf 0644
    - "systemd: reload kubelet.service"
