use: api
arguments: ['https://10.0.0.11:6443']
short:
  ask: kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 15s --server https://10.0.0.11:6443 --request-timeout 60s
helpers: |
  store() { [ -n "$1" ] || { echo 'error: no objects passed to patch' >&2; exit 1; }; touch "/state/${1%% *}"; echo "$1"; }
answers:
  ask get secrets --all-namespaces --no-headers: |
    echo 'Warning: an old API' >&2; printf '%s Opaque 1 2d\n' 'default a' 'default b' 'shop c'
  ask -n * get secrets -o json: echo "${10} has the password"
  ask patch -f - --type merge -p {}: store "$input"
calls: [ask get secrets --all-namespaces *, ask -n default get secrets *, ask patch *, ask -n shop get secrets *]
output: ''
after: {/state/default: '', /state/shop: ''}
