command: [bash, -c, {constant: UnitHealth.READY}, '10']
arguments: [kubectl, get]
answers:
  kubectl get: echo '"reason":"KubeletReady"'
calls: [kubectl get]
