use: ordinary
files: {/sys/class/net/docker0: null, /sys/class/net/: {}}
answers:
  systemctl stop docker.socket: echo 'Unit docker.socket not loaded.' >&2; exit 5
calls: [systemctl reset-failed docker, systemctl stop docker.socket, systemctl stop docker, systemctl start docker]
output: ''
after: {/sys/class/net/docker0: new address}
