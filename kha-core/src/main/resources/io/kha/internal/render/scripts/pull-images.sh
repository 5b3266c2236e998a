# plan: pull the images of the new repository, unless the host has them
runtime=$1
has() { if [ "$runtime" = docker ]; then docker image inspect "$1" >/dev/null 2>&1; else [ -n "$(ctr -n k8s.io images ls -q "name==$1")" ]; fi; }
images=$(configured config images list | grep -E '/(kube-[a-z-]+|coredns):')
for image in $images; do
  has "$image" || said=$(configured config images pull 2>&1) || has "$image" || fail "$image cannot be pulled, so nothing restarts: $said"
done
