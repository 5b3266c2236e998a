# Docker prints a container's errors as its own.
command: [bash, -c, {constant: Listing.SCRIPT}, diagnose]
arguments: [last, '16', docker, logs, kha-etcd]
answers:
  docker logs *: echo started; echo 'no space left' >&2; exit 3
calls: [docker logs kha-etcd]
exit: 3
output: "d\nno space left\n"
