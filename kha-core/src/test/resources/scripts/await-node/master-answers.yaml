# All is as it should be, and nothing waits for 30 s.
use: [ordinary, control-plane]
arguments: [m1, '10.0.0.10:8443', containerd]
helpers: |
  uids() { for each in kube-apiserver kube-controller-manager kube-scheduler; do running $each; grep -om 1 'pods/[0-9a-f]*/' "/proc/$pid/mountinfo"; done | cut -d/ -f2; }
  wanted() { uids; }
  shown() { uids; }
  lease() { echo 2026-01-01T00:00:00.000000Z "2026-01-02T00:00:00.${now}Z"; }
meanwhile: |
  now; ((now < 30)) || : >/state/waited
answers:
  as_admin -n kube-system get lease *: now; lease
  as_admin -n kube-system get pods *: printf '%s=True ' $(shown)
  as_admin get --raw /api/v1/nodes/m1/proxy/pods: printf '{"uid":"%s"}' $(wanted)
calls:
  - kubelet --version
  - as_node get node m1 *Ready=*
  - systemctl is-active *
  - as_admin -n kube-system get lease kube-controller-manager *
  - as_admin -n kube-system get pods -l tier=control-plane --field-selector spec.nodeName=m1 *
  - as_admin get --raw /api/v1/nodes/m1/proxy/pods
