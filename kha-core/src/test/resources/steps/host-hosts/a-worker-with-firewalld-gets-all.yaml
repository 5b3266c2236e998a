cluster: {workers: [w1, w2]}
given:
  w1: {units: {firewalld.service: enabled active}}
on: w1
expect:
  change: entries are missing or differ
  ops: [write /etc/hosts 0644]
  contents: {/etc/hosts: ["10.0.0.11 w1\n10.0.0.12 w2\n"]}
