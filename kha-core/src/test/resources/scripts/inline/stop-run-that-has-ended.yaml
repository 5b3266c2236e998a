command: [{constant: HostLogs.STOP}]
arguments: [kha-kubeadm-init.service]
answers:
  systemctl show -p MainPID kha-kubeadm-init.service: echo MainPID=0
calls: [systemctl show *]
output: ''
