# plan: delete pods, kha's units, keys, Kubernetes' files and rules, and a member's data in $1
# effect: wipe
# Removes a cluster from this host, and fails with a list of what is left. Programs, packages and images stay.
# kha defines the functions of reset-scope.sh. $3 has the pods' subnets, with commas. $4 says that the plan has warned of etcd's absent data.
# shellcheck disable=SC2068,SC2154
folder=$1 protocol=$2 pods=$3 warned=${4:-}

check() {
  local found absent
  scope "$folder"
  found=$(mounts_in_the_way | cut -d' ' -f2- | sort -u)
  [ -z "$found" ] || fail "nothing was deleted, because the reset would delete files on these mounts; unmount them, then plan again: $found"
  [ -z "$warned" ] || return 0
  absent=$(absent_data)
  [ -z "$absent" ] ||
    fail "nothing was deleted, because etcd's data is no longer in $folder; mount its disk, then plan again"
}
check

for file in "${units[@]}" ${package_drop_ins[@]}; do
  unit=${file#/etc/systemd/system/}
  systemctl disable --now "${unit%%.d/*}"
done
if systemctl cat kubelet >/dev/null 2>&1; then
  systemctl disable --now kubelet
elif systemctl is-active --quiet kubelet; then
  systemctl stop kubelet # it outlives its unit file
fi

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
# unmount ARGUMENT..: a dead disk can block umount beyond SIGKILL, so it gets no pipe that this script would wait for.
unmount() {
  local status=0
  timeout -s KILL 5 umount --no-canonicalize "$@" &>/run/kha-umount || status=$?
  cat /run/kha-umount && rm /run/kha-umount && return $status
}
unmounted() {
  local each left
  volumes | while IFS= read -rd '' each; do
    # A volume whose server does not answer is detached, which also puts its files out of reach.
    unmount "$each" || [ $? != 137 ] || unmount --lazy --internal-only "$each"
  done
  left=$(mounts) && echo "$left" && [ -z "$left" ]
}
within 30 'these volumes stay mounted, so nothing was deleted' unmounted

# Not through the CRI, which asks the network's plugin: that may need the API, its agent or its configuration, which are gone.
sandboxes() { { ctr -n k8s.io sandboxes list 2>/dev/null || true; } | awk 'NR > 1 { print $1 }'; } # none before containerd 1.7
removed() {
  ctr -n k8s.io tasks ls -q | xargs -r -n 1 ctr -n k8s.io tasks rm --force || true # exits as the task did
  in_containerd | xargs -r ctr -n k8s.io containers rm
}
if systemctl is-active --quiet containerd && [[ -e /run/kha-removing-pods || -n $(in_containerd)$(sandboxes) ]]; then
  : >/run/kha-removing-pods
  within 30 'containerd keeps these containers' removed # it removes some tasks itself meanwhile
  sandboxes | xargs -r ctr -n k8s.io sandboxes remove --force
  ctr -n k8s.io leases ls -q | sed -nE '/^[0-9a-f]{64}$/p' | xargs -r ctr -n k8s.io leases rm # each pod has one from 2.0 on
  for network in /run/netns/cni-*; do [ -n "$(ip netns pids "${network##*/}")" ] || ip netns delete "${network##*/}"; done
  systemctl restart containerd # which keeps its pods in memory
  rm /run/kha-removing-pods
fi

# containerd leaves shims of removed pods behind, whose environments may have a proxy's password.
! systemctl is-active --quiet containerd || [ -n "$(in_containerd)" ] || for each in /proc/[0-9]*/cmdline; do
  mapfile -d '' words 2>/dev/null <"$each" || continue
  [[ ${words[*]:-} != */containerd-shim-runc-v2\ -namespace\ k8s.io\ *\ /run/containerd/containerd.sock* ]] || kill -KILL "${each//[^0-9]/}" || true
done

# The identity lets the host join the same cluster again, whose agent takes over what is left.
ask_for_boot() { { [ ! -e /var/lib/kha/identity ] || cat /var/lib/kha/identity; } >/run/kha-reboot-needed; }
[[ -z $(until_boot) || -s /run/kha-reboot-needed ]] || ask_for_boot

# Only the chains of Kubernetes and its networks, and the jumps to them: a flush would end SSH where the policy is DROP.
chains='(KUBE-|CNI-|FLANNEL-|cali-|(OLD_)?CILIUM_)'
ours="^(:|-A )$chains| -[jg] $chains"'|--comment (kha |"cali:|"flanneld |"allow outbound node port traffic on node interface)'
sets='(inet6:)?(KUBE-|kube-router-)|cali[46]|cilium_'
ours+="| -[io] kube-bridge | --match-set ($sets)"
[ ! -e /var/lib/kha/flannel.env ] || ours+="|^-A (FORWARD|POSTROUTING) .*-[sd] ${pods%,*} " # old flannelds have no chains
tools=()
for tool in ip{,6}tables{,-legacy,-nft}; do
  have "$tool"-save || continue
  tools+=("$tool")
  rules=$("$tool"-save 2>/dev/null) || continue
  ! grep -qE "$ours" <<<"$rules" || grep -vE "$ours" <<<"$rules" | "$tool"-restore
done
tables() { ! have nft || nft list tables | grep -E ' (kube-proxy|kube-router-filter-ipv[46]|flannel-ipv[46]|calico|calico-arp)$' || true; }
tables | xargs -r -L 1 nft delete
# Without its rules a set does nothing. One that is still in use has a rule that this host's programs do not show.
! have ipset || for each in $(ipset list -n 2>/dev/null | grep -E "^($sets)"); do ipset destroy "$each" || ask_for_boot; done

unroute() { [ -z "$(ip "$family" route show "$@" 2>/dev/null)" ] || ip "$family" route flush "$@"; }
for family in -4 -6; do unroute proto "$protocol"; unroute proto 80; done # kha's, and Calico's
for subnet in ${pods//,/ }; do
  if [[ $subnet = *:* ]]; then family=-6; else family=-4; fi
  # Those of BIRD, kube-router and flannel. Only routes to pods: SSH may need others of the same origin.
  unroute root "$subnet" proto 12
  unroute root "$subnet" proto 17
  [[ ! -e /run/flannel && ! -e /var/lib/kha/flannel.env ]] || unroute root "$subnet" proto boot
  [ ! -e /sys/class/net/tunl0 ] || ip "$family" address flush dev tunl0 to "$subnet" # the link is the kernel's
  [ ! -e /sys/class/net/kube-bridge ] || for each in $(ip "$family" rule show from "$subnet" table 77 | cut -d' ' -f2); do
    ip "$family" rule delete from "$each" table 77
  done
done
for link in /sys/class/net/tun-*; do
  [[ ! -e /sys/class/net/kube-bridge || ! $link =~ /tun-([0-9a-f]{11}|[0-9]{6,})$ ]] || ip link delete "${link##*/}"
done
for link in ${links[@]}; do [ ! -e "$link" ] || ip link delete "${link##*/}"; done
remove_cilium() {
  local link side found priority family table
  for link in /sys/class/net/*; do
    link=${link##*/}
    [[ $link != lxc* && $link != bonding_masters ]] || continue # those of pods are vanishing, and the other is no link
    for side in ingress egress; do
      found=$(tc filter show dev "$link" $side)
      sed -nE 's/.* pref ([0-9]+) bpf .* handle 0x1 cil_.*/\1/p' <<<"$found" | while read -r priority; do
        tc filter delete dev "$link" $side pref "$priority" handle 1 bpf
      done
    done
  done
  for family in -4 -6; do
    found=$(ip $family rule show) || [ $family = -6 ] # the kernel may lack IPv6
    sed -nE 's/^(9|10):.* fwmark .* lookup (200[45])( .*)?$/\1 \2/p' <<<"$found" | while read -r priority table; do # those of its proxies
      unroute table "$table"
      ip $family rule delete pref "$priority" table "$table"
    done
    # It has moved the rule for local addresses behind these. systemd-networkd would delete one of another protocol.
    grep -qE '^100:\s+from all lookup local' <<<"$found" || continue
    grep -qE '^0:\s+from all lookup local' <<<"$found" || ip $family rule add pref 0 table local protocol kernel
    ip $family rule delete pref 100 table local
  done
  rm -rf /sys/fs/bpf/cilium # which detaches the other programs
  # An attached program drops packets without its maps. The last of them tells a repeated reset to come here.
  find /sys/fs/bpf/tc/globals -name 'cilium_*' ! -name cilium_ipcache_v2 -delete
  rm /sys/fs/bpf/tc/globals/cilium_ipcache_v2
}
if cilium_goes; then remove_cilium; fi
for file in /etc/cni/net.d/*.cilium_bak; do [ -e "${file%.*}" ] || mv "$file" "${file%.*}"; done # Cilium has put aside those of others

# Stopping the pods has taken time, in which something may have been mounted.
check
within 30 'these volumes stay mounted, so nothing was deleted' unmounted

# Users' kubeconfigs that have this cluster and no other. One in a home on the network may be in use on other hosts.
for authority in /etc/kubernetes/pki/ca.cr[t] /var/lib/kha/ca.cr[t]; do
  encoded=$(base64 -w0 "$authority")
  [ -n "$encoded" ] || continue
  getent passwd | cut -d: -f6 | while read -r home; do
    file=$home/.kube/config
    ! is_remote "$file" || continue
    { timeout -k 1 5 grep -qsF "$encoded" "$file" && [ "$(grep -c ' server:' "$file")" = 1 ]; } || continue
    holder "$(realpath -m "$file")"
    if [ "${points[at]}" != "$(realpath -m "$file")" ] && timeout -k 1 5 df --local "$file" >/dev/null 2>&1; then
      # Checked again inside the directory, because its user can replace it with a link at any moment.
      (cd "$home/.kube"; ! grep -qsF "$encoded" config || rm config)
    fi
  done
done
! grep -qs '^# Written by kha' /etc/keepalived/keepalived.conf || rm /etc/keepalived/keepalived.conf

[[ -z $data || ! -d $data/member ]] || replace /var/lib/kha/unfinished-reset </dev/null # tells the next plan why the data is absent
rm -rf --one-file-system "${files[@]}" /var/lib/kha/unfinished-reset
systemctl daemon-reload
for each in /etc /var/lib "$kubelet" "$folder"; do [ ! -e "$each" ] || sync -f "$each"; done

scan() {
  local each
  for each in "${files[@]}" ${links[@]}; do [ ! -e "$each" ] || echo "$each"; done
  for each in "${tools[@]}"; do "$each"-save 2>/dev/null | grep -E "$ours" || true; done
  for each in kube-{apiserver,controller-manager,scheduler}; do ! process "$each" >/dev/null || echo "the process $each"; done
  { in_docker; in_containerd; } | sed 's/^/the container /'
  tables
  mounts
}
left=$(scan)
[ -z "$left" ] || fail "the reset could not remove these parts of the cluster:"$'\n'"$left"
