# plan: ask $2 $3 whether it takes the definition's flags
# Asks a program of the control plane in a version whether it takes these flags. Nothing that runs is touched.
runtime=$1 program=$2 version=$3
shift 3
image=$(sed -n "s|^ *image: *\(.*\):.*|\1:$version|p" "/etc/kubernetes/manifests/$program.yaml")
[[ $version < v1.25 ]] || image=${image/#k8s.gcr.io/registry.k8s.io}
if [ "$runtime" = docker ]; then
  run=(docker run --rm --network none --entrypoint "$program" "$image")
else
  [ -n "$(ctr -n k8s.io images ls -q "name==$image")" ] || crictl pull "$image" 2>/dev/null ||
    ctr -n k8s.io images pull --hosts-dir /etc/containerd/certs.d "$image" >/dev/null
  run=(ctr -n k8s.io run --rm "$image" "kha-flags-$$" "$program")
fi
"${run[@]}" --version >/dev/null # an image that does not run is not the flags' fault
said=$("${run[@]}" "$@" --version 2>&1) ||
  fail "$program $version does not take the definition's extraArgs: $(grep -m 1 -iE '^error|unknown flag|unrecognized' <<<"$said" || echo "$said")
Correct the definition. Before an upgrade, apply the correction with the running version."
