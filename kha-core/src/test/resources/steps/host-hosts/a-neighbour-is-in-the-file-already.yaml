cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10, w11]}
given:
  w1:
    files:
      /etc/hosts: |
        10.0.0.12 w2
on: w1
expect:
  change: entries are missing or differ
  ops: [write /etc/hosts 0644]
  contents: {/etc/hosts: ["10.0.0.12 w2\n# BEGIN", "10.0.0.11 w1\n10.0.0.12 w2\n10.0.0.13 w3\n"]}
