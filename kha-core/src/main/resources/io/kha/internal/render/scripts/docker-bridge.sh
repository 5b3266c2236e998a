# plan: restart Docker with a new bridge; its containers stop
# effect: restart docker
await_quorum # Docker may run a member of etcd
# Docker would keep the address of a bridge that exists.
trap 'systemctl start docker' EXIT
systemctl reset-failed docker # its unit allows three starts a minute
systemctl stop docker.socket 2>/dev/null || true # not every Docker has a socket unit
systemctl stop docker
[ ! -e /sys/class/net/docker0 ] || ip link delete docker0
