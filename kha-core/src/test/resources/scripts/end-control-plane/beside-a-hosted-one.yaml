use: [hosted-control-plane, stop]
calls: [systemctl stop kubelet, kill kube-scheduler, kill kube-apiserver]
after: {/state/kubelet-stopped: ''}
