# For scripts that change what runs on a node. They are given $node, $endpoint, and a master's own $apiserver with its $readiness path.
as_master() { as_admin --server "$apiserver" "$@"; }

# rewrite FILE COMMAND..: gives the file the command's output. No crash leaves half of it.
rewrite() {
  local new=${1%/*}/.kha-new # the kubelet ignores manifests whose names begin with a dot
  (umask 077 && "${@:2}" >"$new")
  chmod --reference "$1" "$new"
  sync "$new"
  mv "$new" "$1"
  sync "${1%/*}"
}
edit() { rewrite "$1" sed -E "$2" "$1"; }

# renew_each NAMES COMMAND..: runs kubeadm's command for each of its certificates with these names.
renew_each() {
  local name
  [[ -z $1 || -z ${validity:-} ]] || renewal_config
  for name in $1; do "${@:2}" "$name" ${validity:+--config /run/kha-renewal.yaml}; done
}

# renewal_config: writes kubeadm's documents for a renewal. Without them it takes a year whenever the API is down.
# kubeadm-config gives the type of keys, and a validity other than kubeadm's default if the definition names none.
renewal_config() {
  local stored own='' text
  stored=$(as_master -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' 2>/dev/null) || stored=''
  [ -n "${validity_is_set:-}" ] || own=$(sed -n '/: "\?8760h0m0s/d; /^certificateValidityPeriod:/p' <<<"$stored")
  text=$(renewal_documents && echo "${own:-certificateValidityPeriod: $validity}" && sed -n '/^encryptionAlgorithm:/p' <<<"$stored")
  replace /run/kha-renewal.yaml <<<"$text"
}

# edit_cluster_info EXPRESSION: changes what hosts that join by a token are told.
edit_cluster_info() {
  local old
  old=$(as_master -n kube-public get configmap cluster-info --ignore-not-found -o yaml) || return
  [ -z "$old" ] || sed -E "$1" <<<"$old" | as_master replace --validate=false -f -
}

# trusting: prints the expression that gives a kubeconfig the authorities of this host.
trusting() {
  local ca
  ca=$(base64 -w0 /etc/kubernetes/pki/ca.crt) && [ -n "$ca" ] || fail '/etc/kubernetes/pki/ca.crt is missing or empty: apply a plan, which writes it again'
  echo "s|(certificate-authority-data: )[A-Za-z0-9+/=]+|\\1$ca|"
}

# configured COMMAND..: runs kubeadm with the definition's documents.
configured() {
  documents | replace /run/kha-settings.yaml || return
  kubeadm "$@" --config /run/kha-settings.yaml
}
phase() { configured init phase "$@"; }

# last_words COMPONENT: prints the end of its static pod's newest log. The UIDs of other pods have dashes.
last_words() { tail -n 3 "$(ls -t /var/log/pods/kube-system_"$1"-*/*/*.log | grep -v '_[0-9a-f]\{8\}-' | head -n 1)"; }

# has_flags PROGRAM PROCESS: whether the process has the plain flags of its manifest. The kubelet may run the pod of another file.
has_flags() {
  local manifest=/etc/kubernetes/manifests/$1.yaml words line begun=''
  mapfile -d '' words <"/proc/$2/cmdline" || return
  while read -r line; do
    [[ -z $begun || $line = '- '* ]] || break
    [ "$line" != "- $1" ] || begun=yes
    [[ -n $begun && $line = '- --'* && $line != *[\$#]* && "${words[*]} " != *"${line#-} "* ]] || continue
    line=${line#- }
    echo "it runs without the ${line%%=*} of $manifest: move any copy of that file out of its directory"
    return 1
  done <"$manifest"
}

# replaced PROGRAM POD: whether the program works in another pod than this. A wrong setting ends a program within seconds.
replaced() {
  local new pod
  if new=$(process "$1") && pod=$(pod_of "$1") && [ "$pod" != "$2" ] && has_flags "$1" "$new"; then
    if [ "$1" = kube-apiserver ]; then as_master get --raw "$readiness"; else sleep 5 && [ -d "/proc/$new" ]; fi && return
  fi
  last_words "$1"
  return 1
}

# replace_pod PROGRAM [COMMAND..]: has the kubelet start a new static pod, after a command that may change the manifest.
# The function manifest_PROGRAM, if there is one, prints a new manifest.
# A container that is only killed would wait longer for each further restart.
replace_pod() {
  local manifest=/etc/kubernetes/manifests/$1.yaml old pod was
  old=$(process "$1") || old=''
  pod=$(pod_of "$1") || pod=''
  was=$(grep -v '^ *#' "$manifest")
  "${@:2}"
  ! declare -F "manifest_$1" >/dev/null || rewrite "$manifest" "manifest_$1"
  [ "$was" != "$(grep -v '^ *#' "$manifest")" ] ||
    edit "$manifest" "/io.kha.restarted:/d; s|^( *)component: .*|&\n\1io.kha/restarted: \"$(date +%s%N)\"|"
  # Requests under way end meanwhile. Watches would keep an apiserver for half a minute.
  [[ -z $old || $1 != kube-apiserver ]] || ended "$old" 12
  within 240 "$1 does not work after its restart" replaced "$1" "$pod"
}

lease() { as_node -n kube-node-lease get lease "$node" -o 'jsonpath={.spec.renewTime}'; }

# reports: whether one process of the kubelet renews the node's lease, and lives on.
reports() {
  local process was now turn
  process=$(systemctl show -p MainPID kubelet) && was=$(lease) || return
  for turn in {1..15}; do
    sleep 2
    now=$(lease) && [[ $process != *=0 && $process = "$(systemctl show -p MainPID kubelet)" ]] || break
    [[ $turn = 1 || $now = "$was" ]] || return 0
  done
  journalctl -u kubelet -n 400 -o cat | grep -E '^([EF][0-9]{4} |Error: )' | tail -n 2
  return 1
}

restart_kubelet() {
  systemctl restart kubelet
  within 90 'the kubelet does not report to the API after its restart' reports
}

# or_back COMMAND..: runs a change of kubeadm's files. After a failure the host has its earlier files and static pods again.
or_back() { guarded rolling_back "$@"; }
rolling_back() {
  local each
  declare -gA first_pod
  for each in etcd kube-{apiserver,controller-manager,scheduler}; do first_pod[$each]=$(pod_of "$each") || true; done
  trap back EXIT
  "$@"
  trap - EXIT
}
back() {
  local copy=/var/lib/kha/before-kubeadm file each pod restored=()
  for each in etcd kube-{apiserver,controller-manager,scheduler}; do
    file=/etc/kubernetes/manifests/$each.yaml
    if [ ! -e "$copy$file" ] || cmp -s "$copy$file" "$file"; then continue; fi
    # A pod of the failed change has to go. The kubelet may not have stopped the first one at all.
    pod=$(pod_of "$each") || pod=''
    [ "$pod" != "${first_pod[$each]}" ] || pod=''
    restored+=("$each:$pod")
  done
  find $copy -type f -printf '/%P\n' | while read -r file; do cmp -s "$copy$file" "$file" || cp -p "$copy$file" "$file"; done
  sync -f /etc/kubernetes /var/lib/kubelet
  systemctl restart kubelet
  drop_copy
  echo 'The settings of the host were rolled back.' >&2
  local deadline=$((SECONDS + 240))
  for each in ${restored[@]+"${restored[@]}"}; do
    (within $((deadline - SECONDS)) "${each%:*} does not work yet with its earlier manifest" replaced "${each%:*}" "${each#*:}") || true
  done
}
