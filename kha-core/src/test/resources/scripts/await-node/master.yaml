# The kubelet replaces a static pod after it is Ready, and cannot be asked. The wait goes on until the control plane has run for 30 s.
use: [ordinary, control-plane]
arguments: [m1, '10.0.0.10:8443', containerd]
meanwhile: |
  now; [[ $now -lt 10 || -e /tmp/replaced ]] || { echo $now >/tmp/replaced; finish kube-scheduler; static_pods; }
  ((now < 10)) || ((now < $(</tmp/replaced) + 30)) || : >/state/steady
answers:
  as_admin -n kube-system get lease *: now; echo 2026-01-01T00:00:00.000000Z "2026-01-02T00:00:00.${now}Z"
  as_admin -n kube-system get pods *: ''
  as_admin get --raw /api/v1/nodes/m1/proxy/pods: exit 1
calls: [kubelet --version, as_node get node m1 *Ready=*, systemctl is-active *, ...]
after: {/state/steady: ''}
