# A kubelet that renews its lease, unless kubelet_works fails. /state/kubelet has the flags with which it was last started.
use: api
files:
  /var/lib/kubelet/config.yaml: "maxPods: 110\n"
  /var/lib/kubelet/kubeadm-flags.env: {mode: 600, text: "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.11\"\n"}
  /etc/kubernetes/kubelet.conf:
    mode: 600
    text: |
      clusters:
      - cluster:
          certificate-authority-data: b2xkCg==
          server: https://10.0.0.10:8443
      users:
      - user:
          client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem
          client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
helpers: |
  kubelet_works() { true; }
answers:
  systemctl restart kubelet: echo "$(</var/lib/kubelet/kubeadm-flags.env)" >/state/kubelet
  systemctl show -p MainPID kubelet: if kubelet_works; then echo MainPID=812; else echo MainPID=0; fi
  as_node -n kube-node-lease get lease * -o jsonpath={.spec.renewTime}: now; printf '%(%FT%T)T.000000Z' $((now / 4 * 4))
  journalctl -u kubelet *: |
    kubelet_works || echo 'E0102 10:00:00.000000 812 run.go:72] "command failed" err="failed to parse kubelet flag"'
