# containerd gets the images that it lacks while Docker's containers still tell which these are.
use: api
using: quorum
arguments: [w1, '10.0.0.10:8443', /run/containerd/containerd.sock]
files:
  /var/lib/kubelet/kubeadm-flags.env: {mode: 600, text: "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.21 --network-plugin=cni --v=2\"\n"}
  /state/running: "c1\nc2\n"
  /state/containers: "c1\nc2\nc3\n"
  /state/images: "k8s.gcr.io/pause:3.6\n"
  /state/kubelet: Docker
answers:
  docker ps -q --filter name=^k8s_: cat /state/running
  docker ps -aq --filter name=^k8s_: cat /state/containers
  docker inspect --format {{.Image}} c1 c2: printf 'sha256:%s\n' aa bb
  docker image inspect --format * sha256:aa sha256:bb: printf '%s\n\n' k8s.gcr.io/pause:3.6 k8s.gcr.io/kube-proxy:v1.23.17
  ctr -n k8s.io images ls -q: cat /state/images
  docker save *: echo "$2"
  ctr -n k8s.io images import -: |
    [ -n "$input" ] && { [[ $(</state/images) = *"${input%?}"* ]] || printf %s "$input" >>/state/images; }
  as_node annotate node w1 --overwrite *: echo "${!#}" >/state/annotation
  systemctl stop kubelet: echo stopped >/state/kubelet
  docker stop c1 c2: '>/state/running'
  docker rm -f c1 c2 c3: '>/state/containers'
  systemctl daemon-reload:
  systemctl restart containerd:
  systemctl restart kubelet: cat /var/lib/kubelet/kubeadm-flags.env >/state/kubelet
calls:
  - docker ps -q *
  - docker inspect *
  - docker image inspect *
  - ctr -n k8s.io images ls -q
  - docker save k8s.gcr.io/kube-proxy:v1.23.17
  - ctr -n k8s.io images import -
  - as_node annotate node w1 *
  - systemctl stop kubelet
  - docker ps -q *
  - docker stop c1 c2
  - docker ps -aq *
  - docker rm -f c1 c2 c3
  - systemctl daemon-reload
  - systemctl restart containerd
  - systemctl restart kubelet
after:
  /var/lib/kubelet/kubeadm-flags.env: KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.21 --v=2 --container-runtime=remote --container-runtime-endpoint=unix:///run/containerd/containerd.sock"
  /state/kubelet: {has: --container-runtime=remote}
  /state/annotation: kubeadm.alpha.kubernetes.io/cri-socket=/run/containerd/containerd.sock
  /state/images: "k8s.gcr.io/pause:3.6\nk8s.gcr.io/kube-proxy:v1.23.17"
  /state/running: ''
  /state/containers: ''
