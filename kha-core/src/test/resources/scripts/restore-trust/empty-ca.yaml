# The kubeconfig keeps the CA that it has.
use: ordinary
files: {/etc/kubernetes/pki/ca.crt: ''}
calls: []
exit: 1
output: /etc/kubernetes/pki/ca.crt is missing or empty
