# plan: run $1..
# effect: none: the host is no node yet
# Runs kubeadm's join of a master whose kubelet asks the apiserver that it starts itself. That kubelet doubles its pause after each
# failure, up to half a minute, and so it is restarted once the apiserver is ready.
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
