command: [bash, -c, {constant: UnitHealth.RENEWED}, leads]
arguments: [kubectl, get]
answers:
  kubectl get: now; echo "$now"
calls: [kubectl get]
