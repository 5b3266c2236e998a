use: leader-renews
answers:
  kubectl get: now; echo $((now > 0))
calls: [kubectl get]
exit: 1
