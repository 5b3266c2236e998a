all:
  vars:
    deep: &deep {ansible_port: 2201}
    first: &first {<<: *deep}
    second: &second {ansible_port: 2202}
  hosts:
    m1: {<<: [*first, *second]}
control-plane:
  hosts: m1
workers:
  children: web
