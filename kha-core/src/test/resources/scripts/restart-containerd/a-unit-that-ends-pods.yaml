use: running
answers:
  systemctl show *: printf '%s\n' KillMode=control-group ActiveState=active
  ctr -n k8s.io tasks ls -q: echo pod
calls: [systemctl show *, containerd config dump, ctr -n k8s.io tasks ls -q]
exit: 1
output: give the unit KillMode=process
