command: [{constant: StackedEtcd.TOOLS}]
arguments: [etcdctl, get, a key]
files: {/usr/local/bin/etcdctl: {mode: 755, text: "#!/bin/sh\nprintf '<%s>' \"$@\"\n"}}
start: spawn etcd
answers:
  ctr -n k8s.io containers ls -q labels.*==kube-system,labels.*==etcd,*: printf '%s\n' ended current
  ctr -n k8s.io tasks ls: running etcd; printf '%s\n' 'TASK PID STATUS' 'other 9998 RUNNING' 'ended 9999 STOPPED' "current $pid RUNNING"
  systemctl is-active --quiet docker: exit 3
calls: [ctr -n k8s.io containers ls *, ctr -n k8s.io tasks ls]
output: <get><a key>
