use: node-ready
answers:
  kubectl get: now; if ((now < 10)); then echo KubeletReady; else echo KubeletNotReady; fi
calls: [kubectl get]
exit: 1
