use: node-reports
answers:
  kubectl get: echo the same lease
calls: [kubectl get]
exit: 1
