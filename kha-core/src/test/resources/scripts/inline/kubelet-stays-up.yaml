command: [{constant: KubeletRuns.STAYS_UP}]
answers:
  systemctl is-active kubelet: echo active
calls: [systemctl is-active kubelet]
