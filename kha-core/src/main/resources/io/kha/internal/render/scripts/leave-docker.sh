# plan: remove the pods' Docker containers, and restart the kubelet with containerd
# effect: restart kubelet containerd
# Moves the kubelet of a drained node from Docker to containerd.
node=$1 endpoint=$2 socket=$3
edit() { sed -E "$2" "$1" >"$1.new" && chmod --reference "$1" "$1.new" && sync "$1.new" && mv "$1.new" "$1"; }

# In an upgrade the definition has only the next version's images, and the host may reach no registry.
docker ps -q --filter name=^k8s_ | xargs -r docker inspect --format '{{.Image}}' | sort -u |
  xargs -r docker image inspect --format '{{range .RepoTags}}{{println .}}{{end}}' | while read -r image; do
  [[ -z $image || $(ctr -n k8s.io images ls -q) = *"$image"* ]] || docker save "$image" | ctr -n k8s.io images import -
done

within 120 'the node cannot be annotated' as_node annotate node "$node" --overwrite "kubeadm.alpha.kubernetes.io/cri-socket=$socket"
edit /var/lib/kubelet/kubeadm-flags.env "s/ ?--(network-plugin|container-runtime(-endpoint)?)=[^ \"]*//g
  s|\"\$| --container-runtime=remote --container-runtime-endpoint=unix://${socket#unix://}\"|"
await_quorum
systemctl stop kubelet
docker ps -q --filter name=^k8s_ | xargs -r docker stop
docker ps -aq --filter name=^k8s_ | xargs -r docker rm -f
systemctl daemon-reload
systemctl restart containerd
systemctl restart kubelet
