# plan: pull $1, unless the host has it
# $1 is a full name, or the end of one that kubeadm lists. With $2 as "try", a failure is left to kubeadm, which knows the cluster's own names.
# shellcheck disable=SC2154 # images-common.sh sets $arriving
image=$1 need=$2 client=$3 version=$4 repository=$5
runtime=containerd socket=/run/containerd/containerd.sock
[ "$client" != docker ] || runtime=docker
images() { kubeadm config images "$@" --kubernetes-version "$version" ${repository:+--image-repository "$repository"}; }
has() { awk -v name="$(spelled "$image")" '$1 == name { found = 1 } END { exit !found }' <<<"$now"; }

# Only containerd itself knows its mirrors, logins and proxy, and kubeadm no longer brings crictl. So this is the CRI's request, in protobuf.
field() { if [ "$1" -lt 128 ]; then printf '\\x0a\\x%02x' "$1"; else printf '\\x0a\\x%02x\\x%02x' $(($1 % 128 + 128)) $(($1 / 128)); fi; }
request() {
  local inner outer size
  inner=$(field ${#image})
  outer=$(field $((${#image} + ${#inner} / 4)))
  size=$((${#image} + (${#inner} + ${#outer}) / 4))
  printf '%b%s' "$(printf '\\x%02x' 0 0 0 $((size / 256)) $((size % 256)))$outer$inner" "$image"
}
pull() {
  if [ "$client" = docker ]; then
    docker pull "$image"
  elif [ "$client" = crictl ]; then
    crictl --runtime-endpoint unix://$socket --image-endpoint unix://$socket pull "$image"
  elif [[ $(curl --version 2>&1) = *HTTP2* ]]; then
    request | curl -q -sS --http2-prior-knowledge --unix-socket $socket -H 'content-type: application/grpc' -H 'te: trailers' \
      --data-binary @- -D - -o /dev/null http://localhost/runtime.v1.ImageService/PullImage | sed -n 's/\r$//; s/^grpc-message: //p'
  else
    images pull --cri-socket unix://$socket
  fi
}

# Docker keeps the layers of a pull that did not end, and removes them only with an image that has them.
if [[ $runtime = docker && -f $arriving ]] && read -r last _ <"$arriving" && [ -n "$last" ]; then
  docker pull "$last" || echo "$last is no longer available"
fi
discard
all=$(images list)
[[ $image = */* ]] || image=$(grep -m 1 -E "/${image//./\\.}(:|$)" <<<"$all") || fail "kubeadm names no image $1: $all"
now=$(listed)
if ! has; then
  # shellcheck disable=SC2086 # names have no spaces
  expect "$image" $all
  said=$(pull 2>&1) || true # whether the image is there counts: kubeadm may fail at a later one
fi
arrived
now=$(listed)
has || [ "$need" = try ] || fail "$image cannot be pulled: ${said:-}"
