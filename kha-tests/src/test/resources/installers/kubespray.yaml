# The files by which kubespray 2.30.0 runs a kubelet, with its default settings. The last two are only on workers.
/etc/systemd/system/kubelet.service: |
  [Unit]
  After=containerd.service
  Wants=containerd.service
  [Service]
  EnvironmentFile=-/etc/kubernetes/kubelet.env
  ExecStart=/usr/local/bin/kubelet \
      $KUBE_LOGTOSTDERR $KUBE_LOG_LEVEL $KUBELET_API_SERVER $KUBELET_ADDRESS $KUBELET_PORT \
      $KUBELET_HOSTNAME $KUBELET_ARGS $DOCKER_SOCKET $KUBELET_NETWORK_PLUGIN $KUBELET_VOLUME_PLUGIN \
      $KUBELET_CLOUDPROVIDER
  Restart=always
  [Install]
  WantedBy=multi-user.target
/etc/kubernetes/kubelet.env: |
  KUBE_LOG_LEVEL="--v=2"
  KUBELET_ADDRESS="--node-ip=@ADDRESS@"
  KUBELET_HOSTNAME="--hostname-override=@NAME@"

  KUBELET_ARGS="--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
  --config=/etc/kubernetes/kubelet-config.yaml \
  --kubeconfig=/etc/kubernetes/kubelet.conf \
  --runtime-cgroups=/system.slice/containerd.service \
   "
  KUBELET_VOLUME_PLUGIN="--volume-plugin-dir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec"
  KUBELET_CLOUDPROVIDER=""

  PATH=/usr/local/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
/etc/kubernetes/kubelet-config.yaml: |
  apiVersion: kubelet.config.k8s.io/v1beta1
  kind: KubeletConfiguration
  nodeStatusUpdateFrequency: "10s"
  failSwapOn: True
  authentication: {anonymous: {enabled: false}, webhook: {enabled: True}, x509: {clientCAFile: /etc/kubernetes/ssl/ca.crt}}
  authorization: {mode: Webhook}
  staticPodPath: "/etc/kubernetes/manifests"
  cgroupDriver: systemd
  containerLogMaxFiles: 5
  containerLogMaxSize: 10Mi
  containerRuntimeEndpoint : unix:///var/run/containerd/containerd.sock
  maxPods: 110
  podPidsLimit: -1
  address: "@ADDRESS@"
  readOnlyPort: 0
  healthzPort: 10248
  healthzBindAddress: "127.0.0.1"
  kubeletCgroups: /system.slice/kubelet.service
  clusterDomain: cluster.local
  protectKernelDefaults: true
  rotateCertificates: true
  clusterDNS: [169.254.25.10]
  kubeReserved: {cpu: "100m", memory: "256Mi", ephemeral-storage: "500Mi", pid: "1000"}
  systemReserved: {cpu: "500m", memory: "512Mi", ephemeral-storage: "500Mi", pid: "1000"}
  resolvConf: "/etc/resolv.conf"
  eventRecordQPS: 50
  shutdownGracePeriod: 60s
  shutdownGracePeriodCriticalPods: 20s
  maxParallelImagePulls: 1
/etc/kubernetes/manifests/nginx-proxy.yml: |
  kind: Pod
  metadata: {name: nginx-proxy, namespace: kube-system}
  spec:
    hostNetwork: true
    containers: [{name: nginx-proxy, image: nginx, volumeMounts: [{mountPath: /etc/nginx, name: etc-nginx}]}]
    volumes:
    - name: etc-nginx
      hostPath:
        path: /etc/nginx
/etc/nginx/nginx.conf: |
  stream {
    upstream kube_apiserver { server 10.0.0.1:6443; server 10.0.0.2:6443; }
    server { listen 127.0.0.1:6443; proxy_pass kube_apiserver; }
  }
