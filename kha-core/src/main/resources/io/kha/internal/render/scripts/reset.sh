# plan: delete pods, kha's units, keys, Kubernetes' files and rules, and a member's data in $1
# Removes a cluster from this host, and fails with a list of what is left. Programs, packages and images stay.
data=$1 protocol=$2 pods=$3
shopt -s nullglob
have() { command -v "$1" >/dev/null; }
[ -e /var/lib/kha/etcd-formed ] || [ -e /etc/kubernetes/pki/etcd/peer.crt ] || data='' # the folder may be somebody else's

# The first release ran the packages' own nginx and keepalived.
units=(/etc/systemd/system/kha-{keepalived,apiservers,nginx,etcd,pod-routes,drill-*}.servic[e])
folders=("${units[@]/%/.d}") # the folders of other units may hold users' drop-ins
# Packages have files of the same names as a cluster from binaries.
from_binaries() { grep -lsx '# Written by kha for a cluster from binaries.' "$@" /dev/null || true; }
mapfile -t -O ${#units[@]} units < <(from_binaries /etc/systemd/system/{kube*,flanneld}.service)
mapfile -t settings < <(from_binaries /etc/etcd/etcd.conf /etc/sysconfig/flanneld /etc/systemd/system/kubelet.service.d/10-kubeadm.conf)
for file in "${units[@]}" /etc/systemd/system/{nginx,keepalived}.service.d/*kha*.conf; do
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
mounts() { awk -v top="$(realpath -m /var/lib/kubelet)/" 'index($2, top) == 1 { print $2 }' /proc/self/mounts | sort -r; }
unmounted() { mounts | xargs -r -d '\n' umount; mounts; [ -z "$(mounts)" ]; }
within 30 'these volumes stay mounted, so nothing was deleted' unmounted
if [ -n "$(in_containerd)" ] && [ ${#settings[@]} -gt 0 ]; then
  ctr -n k8s.io tasks ls -q | xargs -r -n 1 ctr -n k8s.io tasks rm --force || true # containerd removes some meanwhile
  in_containerd | xargs -r ctr -n k8s.io containers rm
  { ctr -n k8s.io sandboxes list 2>/dev/null || true; } | awk 'NR > 1 { print $1 }' | xargs -r ctr -n k8s.io sandboxes remove --force
  for network in /run/netns/cni-*; do [ -n "$(ip netns pids "${network##*/}")" ] || ip netns delete "${network##*/}"; done
  systemctl restart containerd # which keeps its pods in memory
elif [ -n "$(in_containerd)" ]; then # only the runtime's own interface takes the pods' networks down
  [ ! -e /etc/kubernetes/pki/ca.crt ] || cp /etc/kubernetes/pki/ca.crt /var/lib/kha/ca.crt
  [ -z "$data" ] || touch /var/lib/kha/etcd-formed
  rm -f /etc/kubernetes/admin.conf # or kubeadm waits for an API that may be gone
  kubeadm reset --force --skip-phases=remove-etcd-member --cri-socket unix:///run/containerd/containerd.sock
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
  have $tool-save || continue
  tools+=("$tool")
  rules=$($tool-save 2>/dev/null) || continue
  ! grep -qE "$ours" <<<"$rules" || grep -vE "$ours" <<<"$rules" | $tool-restore
done
tables() { ! have nft || nft list tables | grep -E ' (kube-proxy|flannel-ipv[46])$' || true; }
tables | xargs -r -L 1 nft delete
links=(cni0 flannel.1 flannel-v6.1 kube-ipvs0 vxlan.calico)
for link in "${links[@]}"; do [ ! -e "/sys/class/net/$link" ] || ip link delete "$link"; done
for family in -4 -6; do [ -z "$(ip $family route show proto "$protocol" 2>/dev/null)" ] || ip $family route flush proto "$protocol"; done

# Users' kubeconfigs that have this cluster and no other.
for authority in /etc/kubernetes/pki/ca.cr[t] /var/lib/kha/ca.cr[t]; do
  getent passwd | cut -d: -f6 | while read -r home; do
    file=$home/.kube/config
    if [ -s "$authority" ] && grep -qsF "$(base64 -w0 "$authority")" "$file" && [ "$(grep -c ' server:' "$file")" = 1 ]; then rm "$file"; fi
  done
done
! grep -qs '^# Written by kha' /etc/keepalived/keepalived.conf || rm /etc/keepalived/keepalived.conf

files=(${data:+"$data/member" "$data/restored" "$data/restored.db" "$data/before-restore" "$data/undone-restore"} /etc/kubernetes/* /etc/kha /var/lib/kubelet/* /var/lib/cni /var/lib/dockershim /run/flannel
  /var/log/pods /var/log/containers /etc/cni/net.d/*{kha,flannel,calico,cilium}* /etc/keepalived/kha-check /usr/local/sbin/kha-{apiservers,pod-routes,drill}
  "${settings[@]}" "${folders[@]}" "${units[@]}" /etc/systemd/system/{kube*,flanneld,nginx,keepalived}.service.d/*kha*.conf
  /etc/sysctl.d/*-kha.conf /etc/modules-load.d/kha.conf /etc/NetworkManager/{conf.d/kha.conf,dispatcher.d/50-kha-vip}
  /var/lib/kha/{runs/*,before-kubeadm*,unfinished-*,ca.crt,control-plane,node,etcd-formed,network-manager,settings,rotation*,restore*,snapshot-*,flannel.env,dropped,updated,rebooted})
rm -rf --one-file-system "${files[@]}"
systemctl daemon-reload
sync -f /etc /var/lib ${data:+"${data%/*}/"}

scan() {
  local each
  for each in "${files[@]}" "${links[@]/#//sys/class/net/}"; do [ ! -e "$each" ] || echo "$each"; done
  for each in "${tools[@]}"; do $each-save 2>/dev/null | grep -E "$ours" || true; done
  for each in kube-{apiserver,controller-manager,scheduler}; do ! process $each >/dev/null || echo "the process $each"; done
  { in_docker; in_containerd; } | sed 's/^/the container /'
  tables
  mounts
}
left=$(scan)
[ -z "$left" ] || fail "this is left of the cluster:"$'\n'"$left"
