# plan: run $1..
# effect: none: the host is no node yet
# Runs kubeadm's join, and ends the backoff of the new kubelet, which doubles its pause after each failed request, up to half a minute.

# A worker's requests fail until it has its certificate, for which it waits in a new cluster. If it then gets a pod before it has
# listed the Services, it puts the pod off for 10 to 15 s. The restart only saves time: the wait for the node tells what does not start.
if [ -z "${apiserver:-}" ]; then
  slow=$((SECONDS + 3))
  "$@" 2>&1
  [ $SECONDS -lt $slow ] || systemctl restart kubelet || true
  exit
fi

# A master's kubelet asks the apiserver that it starts itself, and so it is restarted once that is ready.
follow() {
  local line
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line"
    # This only saves time: kubeadm waits longer, and it tells what does not start.
    [[ $line != *'Starting the kubelet'* ]] || (restart_when_ready) 2>&1 || true
  done
}
restart_when_ready() {
  within 60 'the apiserver is not ready yet' ready_or_ended
  ! joining || systemctl restart kubelet
}
# shellcheck disable=SC2154 # HostScript sets the path
ready_or_ended() { ! joining || as_master get --raw "$readiness"; }
joining() { [ -d "/proc/$kubeadm" ]; }
{ echo $BASHPID && "$@"; } 2>&1 | { read -r kubeadm && follow; }
