# kube-proxy and CoreDNS of a cluster whose kubeadm-config has the next version already.
use: api
restarting: m1
using: [addons]
defining: {documents: [printf, '%s', "kind: InitConfiguration\n---\nkind: KubeletConfiguration\n"]}
short:
  system: kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 15s --server https://10.0.0.11:6443 -n kube-system
files:
  /state/kubeadm-config: "dns: {}\nkind: ClusterConfiguration\nproxy: {}\n"
  /state/kube-proxy: r.example.org/kube-proxy:v1.35.6
  /state/coredns: r.example.org/coredns:v1.9.3
answers:
  as_master get nodes --no-headers: echo m1 Ready
  system get configmap kubeadm-config *: cat /state/kubeadm-config
  system get * --ignore-not-found -o jsonpath=image=*: |
    [[ $call =~ (daemonset|deployment)/([a-z-]+) ]]
    [ ! -e "/state/${BASH_REMATCH[2]}" ] || printf 'image=%s' "$(<"/state/${BASH_REMATCH[2]}")"
  system get * -o jsonpath=by=*: printf by=RollingUpdate
  kubeadm config images list --config /run/kha-stored.yaml: printf 'r.example.org/%s\n' kube-proxy:v1.36.2 coredns:v1.13.1 pause:3.10
  kubeadm init phase upload-config kubeadm --config /run/kha-settings.yaml: cat "${!#}" >/state/uploaded
  kubeadm init phase addon kube-proxy --help: echo '  --print-manifest'
  kubeadm init phase addon kube-proxy --print-manifest --config /run/kha-settings.yaml: cat "${!#}"
  system apply --server-side --force-conflicts -l app=kube-proxy -f -: printf %s "$input" >/state/configmap
  system set image *: |
    pair=${!#}
    echo "${pair#*=}" >"/state/${pair%%=*}"
  system patch daemonset kube-proxy -p *: |
    [[ $call =~ r.example.org[^\"]* ]]
    echo "${BASH_REMATCH[0]}" >/state/kube-proxy
    echo "${!#}" >/state/patch
  system rollout status * --request-timeout 0 --timeout 30s:
  system get pods *:
