use: api
restarting: m1
arguments: [300s]
defining: {documents: [printf, '%s', "imageRepository: r.example.org\n"]}
answers:
  as_master -n kube-system get deployment coredns --ignore-not-found -o name: echo deployment.apps/coredns
  kubeadm config images list --config /run/kha-settings.yaml: printf 'r.example.org/%s\n' kube-proxy:v1.36.2 coredns:v1.13.1 pause:3.10
  as_master -n kube-system set image deployment/coredns *: echo "${!#}" >/state/image
  as_master -n kube-system rollout status deployment/coredns --request-timeout 0 --timeout 300s:
calls: [as_master * get deployment *, kubeadm config images list *, as_master * set image *, as_master * rollout status *]
after: {/state/image: 'coredns=r.example.org/coredns:v1.13.1', /run/kha-settings.yaml: {}}
