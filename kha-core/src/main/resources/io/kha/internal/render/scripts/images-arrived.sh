# plan: write the images to the disk
# The further arguments are the images that the kubelet must not delete when the disk gets full: no registry may have them.
runtime=$1 note=/var/lib/kha/pinned-images
shift
arrived
[ "$runtime" = containerd ] || exit 0
wanted=$(spelled "$@")
before=$([ ! -f $note ] || cat $note)
listed | while read -r name _; do
  if grep -qxF "$name" <<<"$wanted"; then
    in_containerd images label "$name" io.cri-containerd.pinned=pinned
  elif [[ $name != */pause:* ]] && grep -qxF "$name" <<<"$before"; then # containerd may still start pods with an earlier pause
    in_containerd images label "$name" io.cri-containerd.pinned=
  fi
done
