cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10, w11]}
given:
  w1: {units: {firewalld.service: enabled active}}
on: w1
expect:
  change: entries are missing or differ
  ops: [write /etc/hosts 0644]
  contents: {/etc/hosts: ["10.0.0.15 w5\n10.0.0.16 w6\n"]}
