cluster: {network: flannel}
given:
  m1: {files: {/etc/cni/net.d/10-calico.conflist: "{}", /etc/cni/net.d/87-podman-bridge.conflist: "{}"}}
expect:
  refused:
    where: m1
    what: "instead of /etc/cni/net.d/10-flannel.conflist, so pods would not start or be unreachable: /etc/cni/net.d/10-calico.conflist, /etc/cni/net.d/87-podman-bridge.conflist"
    remedy: rm /etc/cni/net.d/10-calico.conflist /etc/cni/net.d/87-podman-bridge.conflist
