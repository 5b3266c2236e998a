# The former file stays.
use: ordinary
files: {/etc/kubernetes/pki/admin.key: null}
exit: 1
output: admin.key
