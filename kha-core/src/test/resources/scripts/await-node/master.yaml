<<<<<<< Updated upstream
# The kubelet replaces a static pod after it is Ready. The cordon stays until the control plane has run for 30 s.
=======
# The kubelet replaces a static pod after it is Ready. The wait goes on until the control plane has run for 30 s.
>>>>>>> Stashed changes
use: [ordinary, control-plane]
arguments: [m1, '10.0.0.10:8443', containerd]
meanwhile: |
  now; [[ $now -lt 10 || -e /tmp/replaced ]] || { echo $now >/tmp/replaced; finish kube-scheduler; static_pods; }
<<<<<<< Updated upstream
answers:
  as_node patch node m1 *: now; ((now >= $(</tmp/replaced) + 30)) || touch /state/too-early; rm /state/cordon
calls: [kubelet --version, as_node get node m1 *Ready=*, systemctl is-active *, as_node get node m1 *ours=*, as_node patch node m1 *]
after: {/state/cordon: null}
=======
  ((now < 10)) || ((now < $(</tmp/replaced) + 30)) || : >/state/steady
calls: [kubelet --version, as_node get node m1 *Ready=*, systemctl is-active *]
after: {/state/steady: ''}
>>>>>>> Stashed changes
