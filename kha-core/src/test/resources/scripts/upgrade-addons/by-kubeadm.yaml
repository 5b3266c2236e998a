# kubeadm has kept CoreDNS, because it could not migrate the Corefile.
use: ordinary
arguments: [v1.31.2, 5, kubeadm]
files: {/state/kube-proxy: null}
calls: [..., system rollout status deployment/coredns *]
after: {/run/kha-stored.yaml: {}}
