given:
  m1:
    files:
      /etc/fstab:
        mode: "0640"
        text: |
          /dev/vda1 / ext4 defaults 0 1
          # /dev/old none swap sw 0 0
          /dev/vda2 none swap sw 0 0
    commands: {cat /proc/swaps: "Filename Type\n/dev/vda2 partition\n"}
expect:
  change: swap is on
  ops:
    - write /etc/fstab 0640
    - "systemd: mask swap.target"
    - write /etc/systemd/system/kubelet.service.d/20-kha-swap.conf 0644
    - run swapoff -a
  contents:
    /etc/fstab: |
      /dev/vda1 / ext4 defaults 0 1
      # /dev/old none swap sw 0 0
      # kha: /dev/vda2 none swap sw 0 0
