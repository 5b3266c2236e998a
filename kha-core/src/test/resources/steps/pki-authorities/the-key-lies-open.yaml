done: [m1]
but:
  m1: {files: {/etc/kubernetes/pki/ca.key: {mode: "0644"}}}
expect:
  change: the CA files are missing or differ from the other masters
  ops: [write /etc/kubernetes/pki/ca.key 0600]
  later: [/etc/kubernetes/pki/ca.key]
asks:
  - "m1 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]"
