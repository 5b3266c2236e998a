# plan: restart the static pods $1.., which read their kubeconfig only at their start
# effect: restart $1..
# Only a container has its termination log mounted, and only a static pod has a hash for its id.
users() {
  grep -lsE '/(super-)?admin\.conf(//deleted)? ' /proc/[0-9]*/mountinfo |
    xargs -r grep -lsE 'pods/[0-9a-f]{32}/containers/[^ ]* /dev/termination-log ' | cut -d / -f 3
}
restarted() { [ -n "$(users)" ]; }
old=$(users) || true
for each in $old; do kill "$each" || true; done
for each in $old; do ended "$each" 8; done
# The next master's turn must not begin before this one can take the VIP. A kubelet with an expired certificate starts nothing.
[[ -n $old && -z ${at_once:-} ]] || exit 0
# A kubelet waits up to five minutes before it starts a container that has ended often, but not after its own restart.
(within 25 '' restarted) 2>/dev/null || systemctl try-restart kubelet
within 240 "the static pods $* do not start again" restarted
