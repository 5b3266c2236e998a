use: kubelet-stays-up
answers:
  systemctl is-active kubelet: now; ((now < 3)) || { echo activating; exit 3; }
calls: [systemctl is-active kubelet]
exit: 3
output: activating
