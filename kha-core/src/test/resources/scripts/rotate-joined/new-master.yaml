use: [control-plane, certificates]
restarting: m1
arguments: [/etc/kubernetes/pki/rotation/signer.crt]
files:
  /etc/kubernetes/pki/ca.crt: "both\n"
  /etc/kubernetes/controller-manager.conf: {mode: 600, text: "certificate-authority-data: b2xk\n"}
  /etc/kubernetes/scheduler.conf: {mode: 600, text: "certificate-authority-data: b2xk\n"}
  /etc/kubernetes/manifests/kube-controller-manager.yaml:
    mode: 600
    text: |
      component: kube-controller-manager
      - --cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt
      - --root-ca-file=/etc/kubernetes/pki/ca.crt
calls: []
after:
  /etc/kubernetes/admin.conf: {has: Ym90aAo=}
  /etc/kubernetes/controller-manager.conf: {has: Ym90aAo=}
  /etc/kubernetes/scheduler.conf: {has: Ym90aAo=}
  /etc/kubernetes/manifests/kube-controller-manager.yaml:
    has: "- --cluster-signing-cert-file=/etc/kubernetes/pki/rotation/signer.crt\n- --root-ca-file=/etc/kubernetes/pki/ca.crt"
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}
