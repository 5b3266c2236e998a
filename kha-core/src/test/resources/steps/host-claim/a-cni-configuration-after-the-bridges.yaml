given:
  m1: {files: {/etc/cni/net.d/87-podman-bridge.conflist: "{}"}}
expect:
  change: the host is not marked as part of this cluster yet
  ops: [write /var/lib/kha/cluster 0644]
