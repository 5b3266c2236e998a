# The backup's CoreDNS has another version than kubeadm's, and stays.
use: addons
defining: {documents: [printf, '%s', "kind: \"ClusterConfiguration\"\n"]}
answers:
  system patch deployment coredns -p *: echo "${!#}" >/state/labels
calls: [..., kubeadm init phase upload-config *, ..., system apply *, system set image daemonset/kube-proxy *, ...]
after:
  /state/uploaded: 'kind: "ClusterConfiguration"'
  /state/configmap: {}
  /state/kube-proxy: r.example.org/kube-proxy:v1.36.2
  /state/labels: {has: '"io.kha/spread-over": null'}
  /run/kha-*.yaml: {}
