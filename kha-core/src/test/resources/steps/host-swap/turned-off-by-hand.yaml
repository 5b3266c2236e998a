given:
  m1:
    files:
      /etc/fstab: "#UUID=22-22 none swap sw 0 0\n"
      /run/systemd/generator.late/swap.target.wants: folder
expect:
  change: swap may come back at the next boot
  ops:
    - "systemd: mask swap.target"
    - write /etc/systemd/system/kubelet.service.d/20-kha-swap.conf 0644
