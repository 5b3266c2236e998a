use: first-member-is-down
answers:
  second get health: |
    echo 'Error: context deadline exceeded' >&2 && false
calls: [date *, first get health, second get health]
exit: 1
output: "no member of etcd answers this master, so nothing was changed\n"
