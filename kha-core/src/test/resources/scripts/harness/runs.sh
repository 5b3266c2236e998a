#!/bin/bash
# Runs a case twice, and then with a failure at each call and once more. Leaves in /test/out what ScriptRuns judges.
# shellcheck disable=SC1091,SC2154
set -euo pipefail
[[ $$ = 1 && -p /dev/idle ]] || { echo 'this runs only through enter.sh' >&2; exit 1; }
export PATH=/test/stand-ins:/test/programs LC_ALL=C RUN=/test/out/before FAILING=''
umask 022
cd /
. /test/stand-ins.sh

# Sets $private to the folders that a script can change.
private() {
  local each
  private=(usr/local)
  for each in *; do [[ $each =~ ^(usr|proc|dev|test|tmp|s?bin|lib.*)$ ]] || private+=("$each"); done
}
save() { private && real tar -cf "$1" -b 1 --numeric-owner --warning=none "${private[@]}"; }

# Brings the host back to what the case says.
afresh() {
  local now i point
  builtin kill -KILL -1 2>/dev/null || true
  for point in /proc/[0-9]*; do [ "$point" = /proc/1 ] || _gone "${point#/proc/}"; done
  mapfile -t now </proc/self/mountinfo
  for ((i = ${#now[@]} - 1; i >= 0; i--)); do
    read -r _ _ _ _ point _ <<<"${now[i]}"
    printf -v point %b "${point//\\/\\0}"
    [[ $mounts = *"${now[i]}"* ]] || real umount -l "$point"
  done
  private
  real rm -rf "${private[@]:1}" usr/local/* tmp
  real tar -xpf /dev/host.tar
  start
}
start() { echo 0 >/tmp/.clock && (_start); }

run() {
  status=0
  RUN=/test/out/$1 FAILING=${2:-} BASH_ENV=/test/stand-ins.sh "${_argv[@]}" </test/script >"/test/out/$1.output" 2>&1 || status=$?
  echo $status >"/test/out/$1.exit"
  [[ -n ${2:-} && $status != 0 ]] || save "/test/out/$1.tar"
}

mounts=$(</proc/self/mountinfo)
real mkdir -p boot etc home opt root run state sys/class/net tmp usr/local/{bin,sbin} var/{lib/kha,log}
real ln -s /run var/run
for each in /test/files/* /test/files/usr/local; do
  into=${each#/test/files}
  [[ $into = /usr || ! -e $each ]] || real cp -a "$each" "${into%/*}/"
done
(_setup)
private
real tar -cf /dev/host.tar --numeric-owner "${private[@]}" tmp
start
save /test/out/before.tar
run first
run second
[ ! -e /test/without-failures ] || exit 0

declare -A failed
count=0
[ ! -e /test/out/first.calls ] || while IFS=$'\t' read -r place call; do
  key=$place${call//[0-9]/} # numbers of processes and times differ from run to run
  if [[ $place = - || -n ${failed[$key]:-} ]] || _reliable "$call"; then continue; fi
  failed[$key]=yes
  count=$((count + 1))
  echo "$call" >>/test/out/failed
  afresh
  run "failure-$count" "$key"
  # A script that has got over the failure is where its first run ended, and the second run has begun there.
  if [ $status != 0 ] || _tolerated "$call"; then run "after-$count"; fi
done </test/out/first.calls
