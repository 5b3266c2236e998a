done: [m1]
given:
  m2: {files: {/etc/kubernetes/pki/ca.crt: absent}}
but:
  m2: {files: {/etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}}}
on: m2
expect:
  change: the CA files are missing or differ from the other masters
  ops:
    - write /etc/kubernetes/pki/ca.key 0600
    - write /etc/kubernetes/pki/ca.crt 0644
    - write /etc/kubernetes/pki/front-proxy-ca.key 0600
    - write /etc/kubernetes/pki/front-proxy-ca.crt 0644
    - write /etc/kubernetes/pki/etcd/ca.key 0600
    - write /etc/kubernetes/pki/etcd/ca.crt 0644
  later:
    - /etc/kubernetes/pki/ca.key
    - /etc/kubernetes/pki/ca.crt
    - /etc/kubernetes/pki/front-proxy-ca.key
    - /etc/kubernetes/pki/front-proxy-ca.crt
    - /etc/kubernetes/pki/etcd/ca.key
    - /etc/kubernetes/pki/etcd/ca.crt
asks:
  - "m1 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]"
  - "m1 File[path=/etc/kubernetes/pki/front-proxy-ca.key, depth=SECRET]"
  - "m1 File[path=/etc/kubernetes/pki/etcd/ca.key, depth=SECRET]"
