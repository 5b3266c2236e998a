cluster: {kubelet: {failSwapOn: false}}
given:
  m1:
    files: {/etc/systemd/system/kubelet.service.d/20-kha-swap.conf: "# Written by kha\n"}
    units: {swap.target: masked, kubelet.service: enabled active}
expect:
  change: the kubelet may run with swap, but kha still keeps it off
  ops:
    - "systemd: unmask swap.target"
    - remove /etc/systemd/system/kubelet.service.d/20-kha-swap.conf
    - "systemd: reload kubelet.service"
