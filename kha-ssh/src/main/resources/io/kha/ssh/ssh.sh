#!/usr/bin/env bash
# Wraps OpenSSH's client. It comes first in the PATH and is ssh's argv[0], so ProxyCommand and ProxyJump run it too:
# ssh passes none of its options on to a bastion. Needs no more than bash 3.2.
dir=${0%/*}
ssh=$KHA_SSH_PROGRAM

tree() {
  local child
  echo "$1"
  for child in $(pgrep -P "$1"); do [ "$child" = "$watcher" ] || tree "$child"; done
}

# shellcheck disable=SC2046
end() { kill $(tree "$1"); }

# The input of --master and --cleanup ends with kha, even if that is killed.
case $1 in
  --direct) exec -a "$0" "$ssh" "${@:2}" ;;
  --master)
    trap '' INT # after Ctrl-C, kha still cleans up on the hosts
    exec 3<&0
    for option; do [[ $option != -S* ]] || socket=${option#-S}; done
    {
      watcher=$(exec sh -c 'echo $PPID')
      trap '[ -S "$socket" ] || end $$' INT # at a prompt
      while read -r _ <&3 || [ $? -gt 128 ]; do :; done
      end $$
    } >/dev/null 2>&1 &
    exec -a "$0" "$ssh" "${@:2}" </dev/null
    ;;
  --cleanup)
    trap '' INT HUP TERM
    read -r _
    for socket in "$dir"/bastion-*; do "$ssh" -F /dev/null -S "$socket" -O exit bastion; done
    exec rm -rf -- "$dir"
    ;;
esac

# What remains is a connection to a bastion. Options may also follow the destination.
given=("$@") options=() destination=()
while :; do
  OPTIND=1
  while getopts :46AaCfgKkNnqsTtvXxYyB:b:c:D:E:e:F:I:i:J:L:l:m:o:P:p:R:W:w: option; do
    case $option in
      q | y | E) ;; # would hide why a login failed
      [46AaCfgKkNnsTtvXxY]) options+=("-$option") ;;
      [?:]) exec "$ssh" "${given[@]}" ;; # no login, or one that manages its own control socket
      *) options+=("-$option" "$OPTARG") ;;
    esac
  done
  shift $((OPTIND - 1))
  if [ ${#destination[@]} = 1 ] || [ $# = 0 ]; then break; fi
  destination=("$1")
  shift
done
forced=()
while IFS= read -r option; do forced+=("$option"); done <<<"$KHA_SSH_BASTION_OPTIONS"
set -- "${forced[@]}" "${options[@]}" -- "${destination[@]}" "$@"

config=$("$ssh" -G "$@" </dev/null) || exit
socket=$(sed -n 's/^controlpath //p' <<<"$config")
if [ -z "$socket" ] || ! "$ssh" -F /dev/null -S "$socket" -O check bastion </dev/null 2>/dev/null; then
  socket=$dir/bastion-$(grep -E '^(user|hostname|port|proxyjump|proxycommand) ' <<<"$config" | cksum | tr -cd 0-9)
fi
exec -a "$0" "$ssh" -S "$socket" -oControlMaster=auto -oControlPersist=yes "$@"
