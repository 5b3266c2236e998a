use: addons
arguments: [5]
calls: [system get deployment/coredns *, ..., system set image *, ..., system rollout status *]
after: {/state/coredns: 'r.example.org/coredns:v1.13.1', /run/kha-stored.yaml: "kind: InitConfiguration\n---\ndns: {}\nkind: ClusterConfiguration\nproxy: {}"}
