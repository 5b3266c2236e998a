# The kubelet starts the container only after its own restart.
arguments: [kube-vip]
functions: |
  grep() { [ -d "/proc/$(</tmp/.pid-kube-vip)" ] && echo "/proc/$(</tmp/.pid-kube-vip)/mountinfo"; }
  xargs() { cat; }
start: spawn kube-vip
answers:
  systemctl try-restart kubelet: spawn kube-vip
calls: [kill kube-vip, systemctl try-restart kubelet]
