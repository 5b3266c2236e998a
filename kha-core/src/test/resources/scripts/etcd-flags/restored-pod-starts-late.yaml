# The rollback ends only when etcd runs again.
use: etcd-does-not-start
helpers: |
  pod_works() {
    [ "$1" = etcd ] || return 0
    [[ $(<"$2") != *quota* ]] || { echo 3 >/tmp/delay; rm -f /state/etcd-is-back; return 1; }
    [ -e /tmp/delay ] || return 0
    local left=$(($(</tmp/delay) - 1))
    echo $left >/tmp/delay
    [ $left -le 0 ] && rm /tmp/delay && : >/state/etcd-is-back
  }
calls: [systemctl restart kubelet]
exit: 1
output: [The settings of the host were rolled back.]
after: {/state/etcd-is-back: {}}
