# The rollback names each pod that does not come back.
use: bad-flag
helpers: |
  pod_works() {
    [[ $1 != kube-scheduler || $(<"$2") != *--v=4* ]] || : >/tmp/broken
    [ ! -e /tmp/broken ]
  }
calls: [..., systemctl restart kubelet]
exit: 1
output: [kube-apiserver does not work yet, kube-scheduler does not work yet]
after: {/run/kha-settings.yaml: {}}
