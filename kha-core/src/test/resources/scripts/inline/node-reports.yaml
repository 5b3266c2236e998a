command: [bash, -c, {constant: NodeBack.RENEWED}, reports]
arguments: [kubectl, get]
answers:
  kubectl get: now; echo $((now / 10))
calls: [kubectl get]
