# What all scripts of this folder begin with. Each can be run again after an interruption at any line.
set -euo pipefail
cd / # elsewhere, `cp -p --parents` of coreutils 9.1 fails
export HOME=/run/kha LC_ALL=C # kubectl keeps a cache in the home
# Only packages come through a proxy: kubectl would ask it for the API, and kubeadm would copy it into manifests.
[ "${1:-}" = update ] || unset {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY

# use_proxy: exports the definition's proxy, if it has one.
use_proxy() {
  [ -f /etc/kha/proxy.env ] || return 0
  set -a
  . /etc/kha/proxy.env
  . /etc/kha/no-proxy.env
  set +a
}
fail() { echo "$*" >&2; exit 1; }

# within SECONDS MESSAGE COMMAND..: runs the command until it succeeds. Leaves its output in $said.
within() {
  local end=$((SECONDS + $1)) message=$2
  shift 2
  until said=$("$@" 2>&1); do
    [ $SECONDS -lt $end ] || fail "$message: $said"
    sleep 1
  done
}

# replace FILE: writes the input into a file that only root reads. No crash leaves half of it.
replace() { (umask 077 && cat >"$1.new") && sync "$1.new" && mv "$1.new" "$1" && sync "${1%/*}"; }

# room BYTES FOLDER: fails unless so much fits, with 512 MiB to spare: a full disk would stop etcd.
room() {
  local needed=$(($1 / 1048576 + 512)) free
  free=$(df -Pk "$2" | awk 'NR == 2 { printf "%d", $4 / 1024 }')
  [ "$free" -ge $needed ] || fail "$2 has $free MiB free, and $needed MiB are needed: make room there"
}

# A kubelet may cordon its own node and evict its own pods, so no administrator's key comes to a worker.
as_node() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server "https://$endpoint" --request-timeout 15s "$@"; }
as_admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 15s "$@"; }

# include static-pods.sh
# process COMPONENT: prints the process of a component's static pod; fails if there is none.
process() { local found; found=$(static_pod "$1") && echo "${found% *}"; }
pod_of() { local found; found=$(static_pod "$1") && echo "${found#* }"; }

# ended PROCESS SECONDS: kills a process that has not ended so long after its shutdown-delay-duration.
ended() {
  local delay=0
  [[ ! $(tr '\0' ' ' 2>/dev/null <"/proc/$1/cmdline") =~ --shutdown-delay-duration=(([0-9]+)m)?(([0-9]+)s)?\  ]] ||
    delay=$((10#${BASH_REMATCH[2]:-0} * 60 + 10#${BASH_REMATCH[4]:-0}))
  gone "$1" $(($2 + delay)) || { kill -KILL "$1" && gone "$1" 1; } || true
}
gone() { timeout "$2" tail --pid "$1" -s 0.1 -f /dev/null; }

# end COMPONENT: ends the process of a component's static pod, if it runs.
end() {
  local old
  old=$(process "$1") || return 0
  kill "$old" || true
  # Requests under way end meanwhile, and load balancers notice. Watches would keep an apiserver for a minute.
  ended "$old" 8
}

# guarded COMMAND..: runs kubeadm with a copy of its files aside. A power cut leaves them empty or missing; the next run puts those back.
# Only a copy from a recent attempt at the same work has the state to roll back to. Any other just fills empty files, and is replaced.
guarded() {
  local copy=/var/lib/kha/before-kubeadm made_for recent file each
  local kubeadms='/pki/|^/var/|/(admin|kubelet|controller-manager|scheduler)\.conf$|/(etcd|kube-(apiserver|controller-manager|scheduler))\.yaml$'
  made_for='for-settings' # all changes of settings are the same work: the copy of one that was cut off has the last settings that worked
  [ "$1" = rolling_back ] || made_for=for-$({ declare -f && echo "$*"; } | sha256sum | cut -c -16)
  if [ -d $copy ]; then
    recent=$(find $copy -path "$copy/$made_for" -mtime -1)
    find $copy -type f -printf '/%P\n' | while read -r file; do
      [[ $file =~ $kubeadms && (-n $recent || -e $file) ]] || rm "$copy$file" # what was removed since stays away
    done
    find $copy -type f -printf '/%P\n' | while read -r file; do
      [ ! -s "$file" ] || continue
      for each in "$copy${file%.*}".*; do cp -p "$each" "${each#"$copy"}"; done # a certificate together with its key
    done
    [ -n "$recent" ] || drop_copy
  fi
  if [ ! -d $copy ]; then
    rm -rf $copy.new
    mkdir -m 700 $copy.new "$copy.new/$made_for"
    for file in /etc/kubernetes/{*.conf,manifests/kube-*.yaml,pki/{apiserver,apiserver-kubelet-client,front-proxy-client}.*} \
      /etc/kubernetes/{manifests/etcd.yaml,pki/{apiserver-etcd-client,etcd/{server,peer,healthcheck-client}}.*} \
      /var/lib/kubelet/{*config.yaml,kubeadm-flags.env}; do
      [ ! -s "$file" ] || cp -p --parents "$file" $copy.new
    done
    sync -f $copy.new
    mv $copy.new $copy
    sync -f $copy
  fi
  "$@"
  drop_copy
}
drop_copy() {
  sync -f /etc/kubernetes /var/lib/kubelet
  rm -rf /var/lib/kha/before-kubeadm
  sync -f /var/lib/kha # or a power cut could bring the copy back
}
