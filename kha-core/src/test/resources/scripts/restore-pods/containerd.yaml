arguments: [containerd, '2026-01-15T09:00:00Z']
files: {/state/newer: RUNNING}
helpers: |
  info() { # KIND TIME NAMESPACE
    printf '%s\n' '{' '"Labels": {' "\"io.cri-containerd.kind\": \"$1\"" '},' "\"CreatedAt\": \"2026-01-15T$2.123456789Z\"," \
      '"Spec": {"linux": {"namespaces": [{' "\"type\": \"$3\"" '}]}}}'
  }
answers:
  ctr -n k8s.io tasks ls: |
    printf '%s\n' 'TASK PID STATUS' {older,on-host,container}' 7 RUNNING' "newer 8 $(</state/newer)"
  ctr -n k8s.io containers info older: info sandbox 08:59:59 network
  ctr -n k8s.io containers info on-host: info sandbox 09:30:00 ipc
  ctr -n k8s.io containers info container: info container 09:30:00 network
  ctr -n k8s.io containers info newer: info sandbox 09:00:00 network
  ctr -n k8s.io tasks kill --signal KILL newer: echo STOPPED >/state/newer
calls:
  - ...
  - ctr -n k8s.io tasks kill --signal KILL newer
after: {/state/newer: STOPPED}
