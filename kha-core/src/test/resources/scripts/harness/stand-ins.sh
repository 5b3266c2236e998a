#!/bin/bash
# What bash reads before a script under test: a clock that only `sleep` moves, and the case's stand-ins.
# shellcheck disable=SC1091,SC2154,SC2034
unset SECONDS
SECONDS=0 _slept='' _times=0

# real PROGRAM ARGUMENT..: runs this machine's program, also if it has a stand-in.
real() { "/test/programs/$1" "${@:2}"; }

# now: sets $now to the seconds that the case has slept.
now() { read -r now </tmp/.clock || now=$SECONDS; }

# spawn PROGRAM ARGUMENT..: starts a process that only waits. With stubborn=yes it ignores SIGTERM.
# A program of the control plane gets a static pod of its own, which shows in its mounts.
# With uid_of_pod=UID it runs in that pod instead, as a user's, which `running` and `finish` do not count.
spawn() {
  local pid pod=9 container
  [ ! -e /tmp/.pod ] || read -r pod </tmp/.pod
  pod=$((pod < 49 ? pod + 1 : 10))
  echo $pod >/tmp/.pod
  container=/dev/pods/${uid_of_pod:-000000000000000000000000000000$pod}/containers/$1/log
  [[ ! -L /test/pods/$1 || -d $container ]] || real mkdir -p "$container"
  pid=$({
    unset BASH_ENV
    [ -z "${stubborn:-}" ] || trap '' TERM
    [ -L "/test/pods/$1" ] || exec -a "$1" /bin/bash /test/idle "${@:2}"
    exec /test/programs/unshare "--mount-proc=$container" "/test/pods/$1" /test/idle "${@:2}"
  } 2>/dev/null </dev/null &)
  echo "${stubborn:-no} ${1##*/}${uid_of_pod:+ of a user}" >"/tmp/.process-$pid"
  [ -n "${uid_of_pod:-}" ] || echo "$pid" >"/tmp/.pid-${1##*/}"
}

# running PROGRAM: whether the last process of that name lives. Sets $pid.
running() { [ -e "/tmp/.pid-$1" ] && read -r pid <"/tmp/.pid-$1" && [ -d "/proc/$pid" ]; }

# finish PROGRAM: ends the last process of that name.
finish() {
  local pid
  ! running "$1" || { builtin kill -KILL "$pid" && _gone "$pid"; }
}

# In a subshell: if the time is over before bash 5.2 begins to read, it blocks random signals, and without SIGCHLD it reaps no process.
_pause() { (read -rt "$1" <>/dev/idle) || true; }
_gone() { while [ -d "/proc/$1" ]; do _pause 0.001; done; }
_unexpected() { echo "$*" >>"$RUN.unexpected"; }

command_not_found_handle() {
  _unexpected "$*"
  return 127
}

sleep() {
  local now _seconds=$1
  if [[ $1 = *.* ]]; then # the script waits for a process of its own
    _pause 0.01
    _seconds=1
  elif [ "$_slept" != "${BASH_LINENO[*]}" ]; then
    _slept=${BASH_LINENO[*]} _times=1
  elif ((++_times > 4)); then # a loop that waits in vain reaches its limit in few turns
    _seconds=$(($1 << (_times < 10 ? _times - 4 : 6)))
  fi
  _pass "$_seconds"
}
_pass() {
  now
  SECONDS=$((now + $1))
  echo $SECONDS 1<>/tmp/.clock # not emptied first: a parallel job may read it
  ((SECONDS < 20000)) || { _unexpected 'a wait without an end' && exit 1; }
  [ -z "$_has_meanwhile" ] || (set +eu +o pipefail && umask 022 && _meanwhile) </dev/null >>"$RUN.meanwhile" 2>&1 || true
}

timeout() {
  [ "$2 ${3:-}" = 'tail --pid' ] || { real timeout "$@"; return; }
  local now
  [ ! -d "/proc/$4" ] || _pass 1
  [ ! -d "/proc/$4" ] || _pass $(($1 - 1))
  [ ! -d "/proc/$4" ] || return 124
}

kill() {
  local _pid=${*: -1} _stubborn _name
  [[ -e /tmp/.process-$_pid && $1 != -0 ]] || { builtin kill "$@"; return; }
  read -r _stubborn _name <"/tmp/.process-$_pid"
  printf -- '-\t%s\n' "kill ${2:+$1 }$_name" >>"$RUN.calls"
  builtin kill "$@" || return
  [[ $_stubborn = yes && $1 != -KILL ]] || _gone "$_pid"
}

sync() {
  local _file
  for _file; do [[ $_file = -f || -e $_file ]] || { echo "sync: error opening '$_file'" >&2 && return 1; }; done
}

# _call PROGRAM ARGUMENT..: notes a call, and fails or answers it.
_call() (
  set +eu +o pipefail
  call=$1 _place="${BASH_LINENO[*]}" input=''
  shift
  for _word; do
    [[ -n $_word && $_word != *[[:space:]]* ]] || _word="'${_word//$'\n'/\\n}'"
    call+=" $_word"
  done
  _choose "$call" || { _unexpected "$call" && exit 127; }
  # Before the call is noted, so that the calls of a pipeline have one order.
  [ -z "$_reads" ] || IFS= read -rd '' input
  printf '%s\t%s\n' "$_place" "$call" >>"$RUN.calls"
  if [[ $FAILING = "$_place${call//[0-9]/}" && ! -e $RUN.failed ]]; then
    : >"$RUN.failed"
    echo "${call%% *}: the test lets this call fail" >&2
    exit 1
  fi
  "$_answer" "$@"
)

. /test/case.sh
