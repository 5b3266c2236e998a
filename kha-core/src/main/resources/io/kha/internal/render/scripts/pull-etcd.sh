# plan: pull etcd's image if the host lacks it, to ask it about the definition's flags
# Without an image's name, it is the one that kubeadm names for this version.
runtime=$1 image=$2 version=$3 repository=$4
images() { kubeadm config images "$@" --kubernetes-version "$version" ${repository:+--image-repository "$repository"}; }
[ -n "$image" ] || image=$(images list | grep /etcd:)
if [ "$runtime" = docker ]; then
  docker image inspect "$image" >/dev/null 2>&1 || docker pull "$image"
else
  has() { [ -n "$(ctr -n k8s.io images ls -q "name==$image")" ]; }
  # kubeadm has containerd pull, which knows the proxy and the logins. A later image that is missing does not matter here.
  has || said=$(images pull --cri-socket unix:///run/containerd/containerd.sock 2>&1) || has || fail "$image cannot be pulled: $said"
fi
