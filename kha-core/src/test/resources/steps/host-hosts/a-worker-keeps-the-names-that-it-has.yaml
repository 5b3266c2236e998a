cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10, w11]}
given:
  w1:
    files:
      /etc/hosts: |
        # BEGIN kha: these lines are kha's
        10.0.0.1 m1
        10.0.0.11 w1
        10.0.0.99 w6
        # END kha
  w6:
    commands:
      ip -o addr show: |
        2: eth0    inet 10.0.0.16/24 scope global eth0
on: w1
expect:
  change: entries are missing or differ
  ops: [write /etc/hosts 0644]
  contents: {/etc/hosts: ["10.0.0.3 m3\n10.0.0.11 w1\n10.0.0.16 w6\n# END"]}
