# The files by which KubeKey 4.0.6 runs a kubelet.
/etc/systemd/system/kubelet.service: |
  [Service]
  CPUAccounting=true
  ExecStart=/usr/local/bin/kubelet
  Restart=always
  [Install]
  WantedBy=multi-user.target
/etc/systemd/system/kubelet.service.d/10-kubeadm.conf: |
  [Service]
  Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
  Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
  EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
  EnvironmentFile=-/etc/default/kubelet
  Environment="KUBELET_EXTRA_ARGS=--node-ip=@ADDRESS@ --hostname-override=@NAME@"
  ExecStart=
  ExecStart=/usr/local/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
