# The pod ignores SIGTERM, and so leaves its address behind.
arguments: [kube-vip, 10.0.0.10]
functions: |
  grep() { [[ $3 = /proc/$(</tmp/.pid-kube-vip)/* ]]; }
files: {/state/address: "2: eth0    inet 10.0.0.10/32 scope global eth0\n"}
start: stubborn=yes spawn kube-vip
answers:
  systemctl stop kubelet: ''
  ip -o address show to 10.0.0.10: cat /state/address
  ip address delete 10.0.0.10/32 dev eth0: ': >/state/address'
calls: [systemctl stop kubelet, kill kube-vip, kill -KILL kube-vip, ip -o address show to 10.0.0.10, ip address delete 10.0.0.10/32 dev eth0]
after: {/state/address: ''}
