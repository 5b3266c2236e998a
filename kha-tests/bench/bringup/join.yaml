apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken:
    token: @TOKEN@
    apiServerEndpoint: @VIP@:8443
    caCertHashes:
    - @PIN@
nodeRegistration:
  name: @NAME@
  criSocket: unix:///run/containerd/containerd.sock
  kubeletExtraArgs:
  - name: node-ip
    value: @ADDRESS@
@MORE@
