# The kubelet replaces a static pod after it is Ready. The wait goes on until the control plane has run for 30 s.
use: [ordinary, control-plane]
arguments: [m1, '10.0.0.10:8443', containerd]
meanwhile: |
  now; [[ $now -lt 10 || -e /tmp/replaced ]] || { echo $now >/tmp/replaced; finish kube-scheduler; static_pods; }
  ((now < 10)) || ((now < $(</tmp/replaced) + 30)) || : >/state/steady
calls: [kubelet --version, as_node get node m1 *Ready=*, systemctl is-active *]
after: {/state/steady: ''}
