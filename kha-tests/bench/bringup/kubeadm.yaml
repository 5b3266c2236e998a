apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
- token: @TOKEN@
  ttl: 1h
localAPIEndpoint:
  advertiseAddress: @ADDRESS@
nodeRegistration:
  name: @NAME@
  criSocket: unix:///run/containerd/containerd.sock
  kubeletExtraArgs:
  - name: node-ip
    value: @ADDRESS@
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v@VERSION@
controlPlaneEndpoint: @VIP@:8443
networking:
  podSubnet: 10.244.0.0/16
etcd:
  external:
    endpoints:
@ENDPOINTS@    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
apiServer:
  certSANs:
  - @VIP@
@SANS@controllerManager:
  extraArgs:
  - name: allocate-node-cidrs
    value: "false"
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
failSwapOn: false
failCgroupV1: false
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clusterCIDR: 10.244.0.0/16
conntrack:
  min: 0
  maxPerCore: 0
