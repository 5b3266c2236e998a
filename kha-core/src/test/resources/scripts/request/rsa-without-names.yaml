# A power cut has left the key empty.
arguments: [/etc/kubernetes/pki/admin, rsa, /CN=admin, 1.3.6.1.5.5.7.3.2, '']
files: {/etc/kubernetes/pki/admin.key: {mode: 600, text: ''}, /etc/kubernetes/pki/admin.csr: {mode: 600, text: for the lost key}}
answers:
  openssl genrsa 2048: echo new key
  openssl req * -addext extendedKeyUsage=1.3.6.1.5.5.7.3.2: echo "request for $(<"$5")"
calls: [openssl genrsa 2048, openssl req *]
after:
  /etc/kubernetes/pki/admin.key: new key
  /etc/kubernetes/pki/admin.csr: "/CN=admin 1.3.6.1.5.5.7.3.2 \nrequest for new key"
