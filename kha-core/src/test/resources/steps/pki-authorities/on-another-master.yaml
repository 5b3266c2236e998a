given:
  m2:
    files:
      /etc/kubernetes/pki/ca.crt: {ca: one kubernetes}
      /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}
      /etc/kubernetes/pki/front-proxy-ca.crt: {ca: two front-proxy-ca}
      /etc/kubernetes/pki/front-proxy-ca.key: {ca-key: two front-proxy-ca, mode: "0600"}
  m1:
    files:
      /etc/kubernetes/pki/front-proxy-ca.crt: {ca: two front-proxy-ca}
      /etc/kubernetes/pki/front-proxy-ca.key: {ca-key: two front-proxy-ca, mode: "0600"}
      /etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}
      /etc/kubernetes/pki/etcd/ca.key: {ca-key: three etcd-ca, mode: "0600"}
expect:
  change: the CA files are missing or differ from the other masters
  ops: [write /etc/kubernetes/pki/ca.key 0600, write /etc/kubernetes/pki/ca.crt 0644]
  later:
    - "/etc/kubernetes/pki/ca.key: the CA that m2 has"
    - "/etc/kubernetes/pki/ca.crt: the CA that m2 has"
  contents:
    /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes}
    /etc/kubernetes/pki/ca.crt: {ca: one kubernetes}
asks:
  - "m2 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]"
