use: [control-plane, certificates]
restarting: m1
arguments: ['', admin.conf, kube-controller-manager, kube-scheduler]
defining:
  manifest_kube-controller-manager:
    [printf, '%s', "component: kube-controller-manager\n- --cluster-signing-cert-file=/etc/kubernetes/pki/rotation/signer.crt\n"]
calls: []
after:
  /etc/kubernetes/admin.conf: "certificate-authority-data: Ym90aAo=\nclient: old"
  /etc/kubernetes/manifests/kube-controller-manager.yaml: {has: rotation/signer.crt}
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}
