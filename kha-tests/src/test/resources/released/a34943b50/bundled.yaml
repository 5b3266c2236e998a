name: prod
kubernetes: 1.34.90
masters:
  - {address: 10.0.0.11, name: m}
workers:
  - {address: 10.0.0.21, name: w}
network:
  bridge: 10.244.0.0/16
addons:
  install:
    - repository: http://127.0.0.1:43595/charts
      chart: shop
      version: 1.0.0
      name: shop
      values: {image: '127.0.0.1:41471/shop:1'}
      secretValue:
        key: {secret: key}
    - {manifests: 'http://127.0.0.1:43595/probe.yaml', name: probe}
downloads:
  mirror: http://127.0.0.1:34369/files
  digests:
    get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz: 169efeeb25317f53e325e5d9fda0e779c5310b285c9a53003357b98dd42dab46
    get.helm.sh/helm-v4.2.0-linux-arm64.tar.gz: ba76d997eb99d90477b963864bc1d8359643abe3e79330d95e0a07ffda243ed1
    get.helm.sh/helm-v4.3.2-linux-amd64.tar.gz: 35313cc1a557cbec928cc105e7ad42845a001d11c42dfbcc587955ca0df6dbfd
    get.helm.sh/helm-v4.3.2-linux-arm64.tar.gz: 9228b6dd3aae05bc823e105975e177dad01392a6a2b5f7104e8230e1cde33539
    github.com/containerd/containerd/releases/download/v2.3.4/containerd-static-2.3.4-linux-amd64.tar.gz: 89e253bb7092199a985935434821d31d3a4543d6405a795aab2671d8c168268f
    github.com/containerd/containerd/releases/download/v2.3.4/containerd-static-2.3.4-linux-arm64.tar.gz: e3f35fdd4c517ee90b60d95c1e585a6d6cd75ab4c51dc2ca894056180e5cf162
    github.com/containerd/containerd/releases/download/v2.4.2/containerd-static-2.4.2-linux-amd64.tar.gz: 5492df49db575cbcf70312f8f1fd31d50aa938d5799e5a6a442ffb734ad792a4
    github.com/containerd/containerd/releases/download/v2.4.2/containerd-static-2.4.2-linux-arm64.tar.gz: 7471e17a8e19b284349d0f9704cdcee5d1d295285552e20f7f1cdafc0c12ba0e
    github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz: df9ee6536f668269b1ccf34ea4b7540d43d2e6a736e657a030a611d17095335d
    github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-arm64-v1.9.1.tgz: 1d65da3e12a68694e79c656bf4db2c59dc3cf4494d1b2a96ee1ff77d93508f04
    github.com/etcd-io/etcd/releases/download/v3.5.33/etcd-v3.5.33-linux-amd64.tar.gz: 2163ae6babc87948d00bb07b0a0617879bb16842ac307c744fc5c3606255025b
    github.com/etcd-io/etcd/releases/download/v3.5.33/etcd-v3.5.33-linux-arm64.tar.gz: 671fd3d8627ee4c2abb306e33ca4d8237400e5e3a29687cdeff8a8ef0658c2fd
    github.com/etcd-io/etcd/releases/download/v3.6.14/etcd-v3.6.14-linux-amd64.tar.gz: 9a68b4722158ec8b9dcc47035b44787d2eba8f02bb509c595a99b56766c88562
    github.com/etcd-io/etcd/releases/download/v3.6.14/etcd-v3.6.14-linux-arm64.tar.gz: bdeeb1705880f48e0f007791cbf572be14516ac0c51724501d9eeff5e5a00583
    github.com/opencontainers/runc/releases/download/v1.4.3/runc.amd64: ed6e4048ee6fa81288ebce3133dd9bf2e1dcd81a57ca37780c8c088a23ff17da
    github.com/opencontainers/runc/releases/download/v1.4.3/runc.arm64: 789567bf0e2851ef07da3cae1d666f631e6ac3bda979d0c037f2467110023526
    github.com/opencontainers/runc/releases/download/v1.5.3/runc.amd64: e4c38ced8f0177c475e1f64df20a51427995f2b1f6c1992e0900dd2af1a2204c
    github.com/opencontainers/runc/releases/download/v1.5.3/runc.arm64: f4d78537752e89c4e608be7b49d8494f2d73eca5ccdc917c05d1552c3a7ea040
  bundle: 1.34.90.bundle
images:
  repository: 127.0.0.1:41471/k8s
  mirror: {'127.0.0.1:41471': 'http://127.0.0.1:41471'}
