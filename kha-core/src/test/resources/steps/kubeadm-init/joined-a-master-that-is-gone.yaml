given: {m1: {runs: {kubeadm-join: DONE 0}, files: {/etc/kubernetes/kubelet.conf: x}, commands: {containerd config dump: "SystemdCgroup = true\n"}}}
expect:
  change: no master has a control plane
  ops:
    - write /etc/kubernetes/kha-init.yaml 0600
    - "run kubeadm init --config /etc/kubernetes/kha-init.yaml --skip-token-print --ignore-preflight-errors=DirAvailable--etc-kubernetes-manifests,\
      FileAvailable--etc-kubernetes-bootstrap-kubelet.conf,FileAvailable--etc-kubernetes-kubelet.conf,FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml,\
      FileAvailable--etc-kubernetes-manifests-kube-controller-manager.yaml,FileAvailable--etc-kubernetes-manifests-kube-scheduler.yaml,\
      FileAvailable--etc-kubernetes-pki-ca.crt,Port-10250,Port-10257,Port-10259,Port-6443"
    - write /var/lib/kha/control-plane 0644
    - remove /etc/kubernetes/super-admin.conf
