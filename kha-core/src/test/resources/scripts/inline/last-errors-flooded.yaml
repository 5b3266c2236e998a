command: [{constant: LastErrors.COMMAND}]
arguments: ['60', kubelet]
answers:
  journalctl * -u kubelet -u kha-kubelet: |
    echo 'Error syncing pod kube-system/etcd-m1'
    printf 'no API%.0s\n' $(seq 100)
tolerated: {'journalctl *': a host without a journal still has the logs of its pods}
calls: [journalctl * -u kubelet *, ...]
output: |
  kubelet unit Error syncing pod kube-system/etcd-m1
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
  kubelet unit no API
