using: quorum
files: {/sys/class/net/docker0: former address, /state/docker: running}
answers:
  systemctl reset-failed docker:
  systemctl stop docker.socket:
  systemctl stop docker: echo stopped >/state/docker
  ip link delete docker0: rm /sys/class/net/docker0
  systemctl start docker: |
    printf running >/state/docker; [ -e /sys/class/net/docker0 ] || echo new address >/sys/class/net/docker0
calls: [systemctl reset-failed docker, systemctl stop docker.socket, systemctl stop docker, ip link delete docker0, systemctl start docker]
after: {/sys/class/net/docker0: new address}
