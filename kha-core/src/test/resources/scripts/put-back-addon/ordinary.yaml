# Only the objects of the named kinds are applied. A binding's role has a kind too.
use: addons
arguments: [coredns, Service, ClusterRole]
answers:
  kubeadm init phase addon coredns --print-manifest *: |
    printf -- '---\nkind: %s\n' Deployment ClusterRole $'ClusterRoleBinding\nroleRef:\n  kind: ClusterRole' ServiceAccount Service
  system apply --server-side -f -: printf %s "$input" >/state/applied
calls: [kubeadm init phase addon coredns --print-manifest *, system apply *]
after: {/state/applied: "---\nkind: ClusterRole\n---\nkind: Service", /run/kha-settings.yaml: {}}
