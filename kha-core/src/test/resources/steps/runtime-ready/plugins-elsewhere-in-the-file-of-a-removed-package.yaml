given:
  m1: {files: {/etc/containerd/config.toml: "version = 2\n[plugins.\"io.containerd.grpc.v1.cri\".cni]\n  bin_dir = \"/usr/lib/cni\"\n"}}
expect:
  refused:
    where: m1
    what: looks for CNI plugins only in "/usr/lib/cni"
    remedy: delete /etc/containerd/config.toml, and kha writes its own
