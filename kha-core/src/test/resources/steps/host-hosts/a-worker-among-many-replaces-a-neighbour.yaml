cluster: {workers: [w1, w2, w3, w4, w5, w7, w8, w9, w10, w11, w12]}
done: [{on: w5, cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10, w11, w12]}}]
on: w5
expect:
  change: entries are missing or differ
  ops: [write /etc/hosts 0644]
  contents: {/etc/hosts: ["10.0.0.15 w5\n10.0.0.17 w7\n10.0.0.18 w8\n# END"]}
