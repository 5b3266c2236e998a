# plan: ask $2 $3 whether it takes the definition's flags
# Asks a program of the control plane in a version whether it takes these flags. Nothing that runs is touched.
runtime=$1 program=$2 version=$3
shift 3
what="the definition's extraArgs"
[ -z "${gates_of:-}" ] || what='its feature gates' # of a program that cannot be asked itself
image=$(sed -n "s|^ *image: *\(.*\):.*|\1:$version|p" "/etc/kubernetes/manifests/$program.yaml")
[[ $version < v1.25 ]] || image=${image/#k8s.gcr.io/registry.k8s.io}
if [ "$runtime" = docker ]; then
  run=(docker run --rm --network none --entrypoint "$program" "$image")
else
  case ${image%%/*} in *[.:]* | localhost) ;; *) image=docker.io/$image ;; esac # ctr knows only full names
  has() { [ -n "$(ctr -n k8s.io images ls -q "name==$image")" ]; }
  # kubeadm has containerd pull, which knows the proxy and the logins. A later image that is missing does not matter here.
  has || said=$(kubeadm config images pull --kubernetes-version "$version" --image-repository "${image%/*}" \
    --cri-socket unix:///run/containerd/containerd.sock 2>&1) || has || fail "$image cannot be pulled: $said"
  run=(ctr -n k8s.io run --rm "$image" "kha-flags-$$" "$program")
fi
"${run[@]}" --version >/dev/null # an image that does not run is not the flags' fault
said=$("${run[@]}" "$@" --version 2>&1) ||
  fail "${gates_of:-$program} $version does not accept $what: $(grep -m 1 -iE '^error|unknown flag|unrecognized' <<<"$said" || echo "$said")
Correct the definition. Before an upgrade, apply the correction with the running version."
