# What a deep verification runs; the first argument names a function. Each line of output is a subject and what was found.
# All but `node` run in a pod that has the host's programs, so they use only those that every host with systemd has.
# The kubelet takes two dollar signs in a pod's command for one.
set -uo pipefail

# node ADDRESS: the host's folders of programs, and the MTU of the interface with this address.
node() {
  local each link
  for each in /usr /bin /lib /lib64; do [ ! -d $each ] || echo "folder $each"; done
  link=$(ip -o addr show to "$1") || return
  [[ ! $link =~ ^[0-9]+:\ ([^ ]+) ]] || echo "mtu $(<"/sys/class/net/${BASH_REMATCH[1]}/mtu")"
}

# signal: ends a child. A profile of AppArmor or SELinux can forbid that.
signal() {
  local said
  # The job of a subshell, so that nobody waits for a child that stays.
  if said=$(exec 2>&1; sleep 5 >/dev/null 2>&1 & disown; kill -KILL $!); then echo 'signal ok'; else echo "signal ${said##* - }"; fi
}

# serve: the pod's first process. It sends back what it gets.
serve() {
  signal
  trap 'exit 0' TERM
  systemd-socket-activate --listen=8080 --accept --inetd /bin/cat &
  wait $!
}

# echoes ADDRESS BYTES: whether a pod sends so many bytes back. dd writes them at once.
echoes() {
  # shellcheck disable=SC2016 # for the inner shell
  [ "$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/8080" && dd if=/dev/zero bs="$1" count=1 >&3 && head -c "$1" <&3 | wc -c' "$@")" = "$2" ]
}

# serves ADDRESS: by several connections. A Service may choose the asking pod, to which not every network sends its own packets back.
serves() { [ -n "$(for _ in 1 2 3 4; do { echoes "$1" 1 && echo yes; } & done)" ]; }

# within SECONDS COMMAND..: new pods and Services take a moment to be known everywhere.
within() {
  local end=$((SECONDS + $1))
  until "${@:2}"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 1
  done
}

# peer ADDRESS MTU SECONDS: the large messages fill exactly one packet, with TCP's timestamps and without. Of a longer one the kernel
# makes one oversized packet, which virtual links let through whatever their MTU is.
peer() {
  local full=$(($2 - 40))
  [[ $1 != *:* ]] || full=$((full - 20))
  if ! within "$3" echoes "$1" 1; then echo "peer $1 silent"
  elif within "$3" echoes "$1" $((full - 12)) && within "$3" echoes "$1" $full; then echo "peer $1 ok"
  elif echoes "$1" 1 && echoes "$1" 1; then echo "peer $1 small" # an overloaded host loses small ones too
  else echo "peer $1 silent"; fi
}

# knows NAME ADDRESS: by the pod's own resolver and search list.
knows() { [[ $'\n'$(timeout 6 getent ahosts "$1") = *$'\n'"$2 "* ]]; }

# forwards NAME: whether a server behind the cluster's DNS says anything about NAME.invalid, be it a refusal. CoreDNS' own failure is
# SERVFAIL without the flag "recursion available". A server that waits for the Internet answers at once when no recursion is desired.
forwards() {
  local word server recursion flags
  while read -r word server _ && [ "$word" != nameserver ]; do :; done </etc/resolv.conf
  for recursion in 1 0 1 0; do
    flags=$(
      exec 3<>"/dev/udp/$server/53" || exit
      printf 'kh%b\0\0\1\0\0\0\0\0\0%b%s\7invalid\0\0\1\0\1' "\\0$recursion" "\\0$(printf %o ${#1})" "$1" | dd bs=512 iflag=fullblock >&3
      timeout 3 dd bs=512 count=1 <&3 | od -An -tx1 -j3 -N1
    )
    [[ -z $flags || $flags = *02 ]] || return 0
  done
  return 1
}

tell() { if "${@:2}"; then echo "$1 ok"; else echo "$1 silent"; fi; }

# probe SECONDS PEERS SERVICES [NAME]: tries all at the same time. The addresses of both families have a comma between them.
probe() {
  local mtu each
  signal
  mtu=$(</sys/class/net/eth0/mtu) || return
  echo "mtu $mtu"
  {
    for each in ${2//,/ }; do peer "$each" "$mtu" "$1" & done
    for each in ${3//,/ }; do tell "service $each" within $(($1 * 2)) serves "$each" & done
    if [ $# = 4 ]; then
      tell name within "$1" knows "$4" "${3%%,*}" &
      tell upstream forwards "$4" &
    fi
  } 2>/dev/null
  wait
}

"$@"
