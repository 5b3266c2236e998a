# plan: run $1..
# Runs kubeadm's join of a master whose kubelet asks the apiserver that it starts itself. That kubelet doubles its pause after each
# failure, up to half a minute, and so it is restarted once the apiserver is ready.
follow() {
  local line
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line"
    # This only saves time: kubeadm waits longer, and it tells what does not start.
    [[ $line != *'Starting the kubelet'* ]] || (within 60 'the apiserver is not ready yet' ready && systemctl restart kubelet) 2>&1 || true
  done
}
# shellcheck disable=SC2154 # HostScript sets the path
ready() { as_master get --raw "$readiness"; }
"$@" 2>&1 | follow
