# plan: delete pods, kha's units, keys, Kubernetes' files and rules, and a member's data in $1
# effect: wipe
# Removes a cluster from this host, and fails with a list of what is left. Programs, packages and images stay.
# kha defines the functions of reset-scope.sh. $4 says that the plan has warned of etcd's absent data.
# shellcheck disable=SC2068,SC2154
folder=$1 protocol=$2 pods=$3 warned=${4:-}
have() { command -v "$1" >/dev/null; }

check() {
  local found
  scope "$folder"
  found=$(mounts_in_the_way | cut -d' ' -f2- | sort -u)
  [ -z "$found" ] || fail "nothing was deleted, because the reset would delete files on these mounts; unmount them, then plan again: $found"
  [ -n "$warned" ] || [ -z "$(absent_data)" ] ||
    fail "nothing was deleted, because etcd's data is no longer in $folder; mount its disk, then plan again"
}
check

for file in "${units[@]}" ${package_drop_ins[@]}; do
  unit=${file#/etc/systemd/system/}
  systemctl disable --now "${unit%%.d/*}"
done
if systemctl cat kubelet >/dev/null 2>&1; then systemctl disable --now kubelet; fi

in_docker() { ! systemctl is-active --quiet docker || docker ps -aq --filter 'name=^(k8s_|kha-etcd$|kha-nginx$)'; }
in_containerd() { ! systemctl is-active --quiet containerd || ctr -n k8s.io containers ls -q; }
in_docker | xargs -r docker rm -f
if [ -n "$(in_containerd)" ]; then
  ctr -n k8s.io tasks ls -q | xargs -r -n 1 ctr -n k8s.io tasks kill --all --signal KILL || true # some end by themselves meanwhile
fi

# Nothing is deleted while a volume is mounted: its data would go too.
volumes() { # the deepest first, each ended by a zero byte
  local each
  read_mounts
  for each in "${points[@]}"; do ! is_volume "$each" || printf '%s\0' "$each"; done | sort -rz
}
mounts() { volumes | tr '\0' '\n'; }
unmounted() { volumes | xargs -r -0 umount; mounts; [ -z "$(mounts)" ]; }
within 30 'these volumes stay mounted, so nothing was deleted' unmounted
if [ -n "$(in_containerd)" ] && [ ${#settings[@]} -gt 0 ]; then
  ctr -n k8s.io tasks ls -q | xargs -r -n 1 ctr -n k8s.io tasks rm --force || true # containerd removes some meanwhile
  in_containerd | xargs -r ctr -n k8s.io containers rm
  { ctr -n k8s.io sandboxes list 2>/dev/null || true; } | awk 'NR > 1 { print $1 }' | xargs -r ctr -n k8s.io sandboxes remove --force
  for network in /run/netns/cni-*; do [ -n "$(ip netns pids "${network##*/}")" ] || ip netns delete "${network##*/}"; done
  systemctl restart containerd # which keeps its pods in memory
elif [ -n "$(in_containerd)" ]; then # only the runtime's own interface takes the pods' networks down
  # kubeadm empties folders, also through links and mounts, and waits for an API that may be gone. So it is shown empty ones.
  # shellcheck disable=SC2016
  unshare --mount --propagation slave bash -ec 'for each; do [ ! -d "$each" ] || mount -t tmpfs empty "$each"; done
    exec kubeadm reset --force --skip-phases=remove-etcd-member --cri-socket unix:///run/containerd/containerd.sock' \
    kubeadm /etc/kubernetes /var/lib/{kubelet,cni,dockershim,etcd} /var/run/kubernetes
fi

# containerd leaves shims of removed pods behind, whose environments may have a proxy's password.
! systemctl is-active --quiet containerd || [ -n "$(in_containerd)" ] || for each in /proc/[0-9]*/cmdline; do
  mapfile -d '' words 2>/dev/null <"$each" || continue
  [[ ${words[*]:-} != */containerd-shim-runc-v2\ -namespace\ k8s.io\ *\ /run/containerd/containerd.sock* ]] || kill -KILL "${each//[^0-9]/}" || true
done

# Only the chains of Kubernetes and the jumps to them: a flush would end SSH where the policy is DROP.
ours='^:(KUBE-|CNI-|FLANNEL-|cali-)|^-A (KUBE-|CNI-|FLANNEL-|cali-)| -[jg] (KUBE-|CNI-|FLANNEL-|cali-)|--comment (kha |"cali:)'
[ ! -e /var/lib/kha/flannel.env ] || ours+="|^-A (FORWARD|POSTROUTING) .*-[sd] $pods " # old flannelds have no chains
tools=()
for tool in ip{,6}tables{,-legacy,-nft}; do
  have "$tool"-save || continue
  tools+=("$tool")
  rules=$("$tool"-save 2>/dev/null) || continue
  ! grep -qE "$ours" <<<"$rules" || grep -vE "$ours" <<<"$rules" | "$tool"-restore
done
tables() { ! have nft || nft list tables | grep -E ' (kube-proxy|flannel-ipv[46])$' || true; }
tables | xargs -r -L 1 nft delete
links=(cni0 flannel.1 flannel-v6.1 kube-ipvs0 vxlan.calico)
for link in "${links[@]}"; do [ ! -e "/sys/class/net/$link" ] || ip link delete "$link"; done
for family in -4 -6; do [ -z "$(ip $family route show proto "$protocol" 2>/dev/null)" ] || ip $family route flush proto "$protocol"; done

# Stopping the pods has taken time, in which something may have been mounted.
check
within 30 'these volumes stay mounted, so nothing was deleted' unmounted

# Users' kubeconfigs that have this cluster and no other. One in a home on the network may be in use on other hosts.
for authority in /etc/kubernetes/pki/ca.cr[t] /var/lib/kha/ca.cr[t]; do
  getent passwd | cut -d: -f6 | while read -r home; do
    file=$home/.kube/config
    { [ -s "$authority" ] && grep -qsF "$(base64 -w0 "$authority")" "$file" && [ "$(grep -c ' server:' "$file")" = 1 ]; } || continue
    holder "$(realpath -m "$file")"
    if [ "${points[at]}" != "$(realpath -m "$file")" ] && df --local "$file" >/dev/null 2>&1; then rm "$file"; fi
  done
done
! grep -qs '^# Written by kha' /etc/keepalived/keepalived.conf || rm /etc/keepalived/keepalived.conf

[[ -z $data || ! -d $data/member ]] || replace /var/lib/kha/unfinished-reset </dev/null # tells the next plan why the data is absent
rm -rf --one-file-system "${files[@]}" /var/lib/kha/unfinished-reset
systemctl daemon-reload
for each in /etc /var/lib "$kubelet" "$folder"; do [ ! -e "$each" ] || sync -f "$each"; done

scan() {
  local each
  for each in "${files[@]}" "${links[@]/#//sys/class/net/}"; do [ ! -e "$each" ] || echo "$each"; done
  for each in "${tools[@]}"; do "$each"-save 2>/dev/null | grep -E "$ours" || true; done
  for each in kube-{apiserver,controller-manager,scheduler}; do ! process "$each" >/dev/null || echo "the process "$each""; done
  { in_docker; in_containerd; } | sed 's/^/the container /'
  tables
  mounts
}
left=$(scan)
[ -z "$left" ] || fail "this is left of the cluster:"$'\n'"$left"
