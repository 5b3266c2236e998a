# What a reset deletes, and what is in its way. The plan asks these functions, and the reset asks them again. They change nothing.
# kha defines the arrays of ResetFiles. Their words are patterns without spaces, which expand where they have no quotes.
# shellcheck disable=SC2068,SC2154,SC2206
shopt -s nullglob
have() { command -v "$1" >/dev/null; }

# Sets the arrays points, devices, roots and types: where something is mounted, and which folder of which file system that is.
read_mounts() {
  local device root point rest
  points=() devices=() roots=() types=()
  while read -r _ _ device root point rest; do
    # %b takes a backslash, a zero and up to three digits, so the kernel's \040 before a digit would be misread.
    printf -v point %b "${point//\\/\\0}"
    printf -v root %b "${root//\\/\\0}"
    rest=${rest#* - }
    points+=("$point") devices+=("$device") roots+=("$root") types+=("${rest%% *}")
  done <<<"$(</proc/self/mountinfo)"
  [ -n "${points[0]:-}" ] || { echo '/proc/self/mountinfo cannot be read, so it is unknown which volumes are mounted' >&2 && exit 1; }
}

inside() { [[ $1/ = "${2%/}"/* ]]; } # PATH FOLDER: whether the path is the folder or lies under it

# holder PATH: sets $at to the index of the mount that has this path, which has no links.
holder() {
  local i longest=''
  at=0
  for i in "${!points[@]}"; do
    if inside "$1" "${points[i]}" && [ ${#points[i]} -ge ${#longest} ]; then at=$i longest=${points[i]}; fi
  done
}

# is_remote PATH: whether it is on a network file system. The path is not touched, because that hangs if the server is gone.
is_remote() { holder "$1" && [[ ${types[at]} =~ ^(nfs4?|cifs|smb3|ceph|lustre|fuse\.(glusterfs|sshfs))$ ]]; }

# place PATH: sets $at, and $place to the path within its file system.
place() {
  holder "$1"
  place=${roots[at]%/}${1#"${points[at]%/}"}
}

# elsewhere FOLDER: whether a link or a mount gives the folder other contents than its parent's file system has there.
elsewhere() {
  local expected
  place "$(realpath -m "${1%/*}")"
  expected=${devices[at]}$place/${1##*/}
  place "$(realpath -m "$1")"
  [ "${devices[at]}$place" != "$expected" ]
}

# Packages have files of the same names as a cluster from binaries.
from_binaries() { grep -lsx '# Written by kha for a cluster from binaries.' "$@" /dev/null || true; }

# scope DATA: sets the arrays units, settings and files to what goes, and $data to etcd's folder if that is the cluster's.
scope() {
  local folders each
  of_kubelet=(/var/lib/kubelet/*)
  read_mounts
  data=$1 kubelet=$(realpath -m /var/lib/kubelet)
  [ -e /var/lib/kha/etcd-formed ] || [ -e /etc/kubernetes/pki/etcd/peer.crt ] || data='' # the folder may be somebody else's
  units=()
  for each in ${own_units[@]}; do [[ ! -e $each && ! -L $each ]] || units+=("$each"); done
  folders=("${units[@]/%/.d}") # the folders of other units may hold users' drop-ins
  mapfile -t -O ${#units[@]} units < <(from_binaries "${marked_units[@]}")
  mapfile -t settings < <(from_binaries "${marked_settings[@]}")
  # A disk of its own may hold other things too.
  ! elsewhere /var/lib/kubelet || of_kubelet=(/var/lib/kubelet/{pods,plugins,plugins_registry,plugin-containers,pod-resources,device-plugins}
    /var/lib/kubelet/{checkpoints,image_manager,pki,config.yaml,instance-config.yaml,kubeadm-flags.env,*_state})
  files=()
  for each in "${of_data[@]}"; do [ -z "$data" ] || files+=("$data/$each"); done
  files+=(${own_files[@]} "${of_kubelet[@]}" "${settings[@]}" "${folders[@]}" "${units[@]}" ${notes[@]})
  [ ! -f "$1/member" ] || files+=("$1/member") # a regular file there keeps etcd from starting without its disk
}

# is_volume POINT: whether a mount lies in what goes of the kubelet's folder, or is a network's view of the cgroups.
# The reset unmounts these, and their files stay.
is_volume() {
  local each
  [[ $1 != /run/calico/cgroup && $1 != /run/cilium/cgroupv2 ]] || return 0
  for each in "${of_kubelet[@]}"; do ! inside "$1" "$kubelet/${each##*/}" || return 0; done
  return 1
}

tell() { echo "$1 ${2//$'\n'/?}"; }

# Prints the mounts whose files the reset would delete.
mounts_in_the_way() {
  local each i path above
  for each in "${files[@]}"; do
    [ -e "$each" ] || continue
    path=$(realpath -m "${each%/*}")
    place "$path"
    path+=/${each##*/} place+=/${each##*/}
    for i in "${!points[@]}"; do
      if inside "${points[i]}" "$path"; then
        is_volume "${points[i]}" || tell mount "${points[i]}"
      elif [ "${devices[i]}" = "${devices[at]}" ] && inside "${roots[i]}" "$place"; then # a bind mount shows these files in another place
        case $each in /var/lib/kubelet/pods | /var/lib/kubelet/plugins*) continue ;; esac
        case ${points[i]} in */pods/*/volume* | /run/containerd/* | /var/lib/docker/*) continue ;; esac # of pods
        is_volume "${points[i]}" || tell mount "${points[i]}"
      fi
    done
  done
  # All of its contents go, and users keep files of their own there.
  holder "$(realpath -m /etc)"
  above=$at
  holder "$(realpath -m /etc/kubernetes)"
  if [ "$at" != "$above" ] && compgen -G '/etc/kubernetes/*' >/dev/null; then
    if [ -L /etc/kubernetes ]; then tell through /etc/kubernetes; else tell mount /etc/kubernetes; fi
  fi
}

# Prints a member's data that is not there to be deleted, and the mount point if /etc/fstab has a disk for it that is not mounted.
absent_data() {
  local point path
  [[ -e /var/lib/kha/etcd-formed || -e /etc/kubernetes/manifests/etcd.yaml ]] || return 0
  [[ -n $data && ! -d $data/member && ! -e /var/lib/kha/unfinished-reset ]] || return 0
  tell absent "$data"
  [ -e /etc/fstab ] || return 0
  path=$(realpath -m "$data")
  while read -r _ point _; do
    [[ $point = /* ]] || continue
    printf -v point %b "${point//\\/\\0}"
    ! is_remote "$point" || continue
    point=$(timeout -k 1 5 realpath -m "$point") || continue # what does not answer is mounted
    holder "$point"
    if inside "$path" "$point" && [ "${points[at]}" != "$point" ]; then tell unmounted "$point"; fi
  done < <(grep -v '^[[:space:]]*#' /etc/fstab)
}

# goes FOLDER: whether the reset deletes this folder, whose path has no links.
goes() {
  local each
  for each in "${files[@]}"; do [ -L "$each" ] || ! inside "$1" "$(realpath -m "$each")" || return 0; done
  return 1
}

# Prints the links to folders that go, while the folders stay.
links_that_go() {
  local each
  for each in "${files[@]}"; do
    if [ -L "$each" ] && [ -d "$each" ] && ! goes "$(realpath "$each")"; then tell link "$each"; fi
  done
}

# Whether the reset can take all of Cilium out of the kernel. That is known for 1.18 and later, which have the map cilium_ipcache_v2.
# On kernels before 6.6 it takes tc. Encryption, XDP, IPIP and the routing rules for ENI and VTEP are left to a boot: SSH may depend on them.
cilium_goes() {
  local state maps=/sys/fs/bpf/tc/globals
  [[ -e $maps/cilium_ipcache_v2 && ! -e $maps/cilium_encrypt_state ]] && have tc && state=$(ip -o link && ip rule) &&
    ! grep -qE ' xdp|cilium_(wg|ipip|tunl|ip6tnl)|^(20|109|11[012]):\s+from ' <<<"$state"
}

# Prints the networks of which something stays in the kernel until the host boots.
until_boot() {
  local each
  for each in "${lasting[@]}"; do
    if [[ $each = Cilium=* ]] && cilium_goes; then continue; fi
    ! compgen -G "${each#*=}" >/dev/null || tell boot "${each%%=*}"
  done
  [ ! -d /var/lib/calico ] || have nft || tell boot Calico # it may have tables
}

# survey DATA: prints all that the plan has to say, each as a word and a path.
survey() {
  scope "$1"
  { mounts_in_the_way; absent_data; links_that_go; until_boot; } | sort -u
}
