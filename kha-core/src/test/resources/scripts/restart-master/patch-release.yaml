use: ordinary
answers:
  kubelet --version: echo 'Kubernetes v1.35.7'
  systemctl restart kubelet: ''
calls: [systemctl show *, kubelet --version, systemctl restart kubelet]
