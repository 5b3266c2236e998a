cluster: {mirrors: {docker.io: https://mirror.example.org}}
given:
  m1:
    files:
      /etc/containerd/config.toml: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\".registry.mirrors.\"docker.io\"]\n    endpoint = [\"https://a.example.org\"]\n"
expect:
  refused: {where: m1, what: 'registry.mirrors."docker.io"], and containerd accepts no other mirrors together with that setting', remedy: /etc/containerd/certs.d}
