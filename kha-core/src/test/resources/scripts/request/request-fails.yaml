# No request stays that belongs to a lost key.
use: rsa-without-names
answers:
  openssl req *: echo 'req makes no request' >&2; exit 1
calls: [openssl genrsa 2048, openssl req *]
exit: 1
after: {/etc/kubernetes/pki/admin.key: new key, /etc/kubernetes/pki/admin.csr: null}
