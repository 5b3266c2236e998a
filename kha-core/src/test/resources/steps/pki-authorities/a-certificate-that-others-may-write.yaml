done: [m1]
but: {m1: {files: {/etc/kubernetes/pki/ca.crt: {mode: "0666"}}}}
expect:
  change: the CA files are missing or differ from the other masters
  ops: [write /etc/kubernetes/pki/ca.crt 0644]
  later: [/etc/kubernetes/pki/ca.crt]
asks:
  - "m1 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]"
