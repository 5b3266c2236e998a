cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10]}
done: [{on: w1, cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9]}}]
on: w1
expect:
  change: entries are missing or differ
  ops: [write /etc/hosts 0644]
  contents: {/etc/hosts: ["10.0.0.19 w9\n10.0.0.20 w10\n"]}
