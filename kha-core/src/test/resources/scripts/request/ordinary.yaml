# With the machine's openssl.
arguments: [/etc/kubernetes/pki/etcd/peer, ecdsa, /O=a group/CN=m1, '1.3.6.1.5.5.7.3.1,1.3.6.1.5.5.7.3.2', 'DNS:m1,IP:10.0.0.11']
files: {/etc/kubernetes/: {}, /etc/openssl.cnf: "[req]\ndistinguished_name = names\n[names]\n"}
answers:
  openssl *: OPENSSL_CONF=/etc/openssl.cnf real openssl "$@"
calls:
  - openssl ecparam -name prime256v1 -genkey -noout
  - openssl req -new -sha256 -key /etc/kubernetes/pki/etcd/peer.key -subj '/O=a group/CN=m1' -addext keyUsage=critical,digitalSignature
    -addext extendedKeyUsage=1.3.6.1.5.5.7.3.1,1.3.6.1.5.5.7.3.2 -addext subjectAltName=DNS:m1,IP:10.0.0.11
output: ''
after:
  /etc/kubernetes/pki/etcd/: {mode: 755}
  /etc/kubernetes/pki/etcd/peer.key: {mode: 600, has: BEGIN EC PRIVATE KEY}
  /etc/kubernetes/pki/etcd/peer.csr:
    has: "/O=a group/CN=m1 1.3.6.1.5.5.7.3.1,1.3.6.1.5.5.7.3.2 DNS:m1,IP:10.0.0.11\n-----BEGIN CERTIFICATE REQUEST-----"
again:
  calls: [openssl req *]
