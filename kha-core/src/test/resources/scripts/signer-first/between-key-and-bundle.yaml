# The stage issue-new has written the cluster CA's key, and nothing else.
restarting: m1
files:
  /etc/kubernetes/pki/rotation/: {}
  /etc/kubernetes/pki/ca.key: new key
  /etc/kubernetes/pki/ca.crt: "old-END CERT\nnew-END CERT\n"
  /etc/kubernetes/pki/rotation/signer.crt: "old-END CERT\n"
  /etc/kubernetes/pki/rotation/cluster-ca-old.pem: old-END CERT
  /etc/kubernetes/pki/rotation/cluster-ca-new.pem: "new-END CERT\n"
  /etc/kubernetes/pki/rotation/cluster-ca-new.key: new key
  /etc/kubernetes/pki/etcd/ca.key: old key
  /etc/kubernetes/pki/etcd/ca.crt: "old\nnew\n"
  /etc/kubernetes/pki/rotation/etcd-ca-old.pem: old
  /etc/kubernetes/pki/rotation/etcd-ca-new.pem: "new\n"
  /etc/kubernetes/pki/rotation/etcd-ca-new.key: new key
calls: []
after:
  /etc/kubernetes/pki/ca.crt: "new-END CERT\nold-END CERT"
  /etc/kubernetes/pki/rotation/signer.crt: new-END CERT
