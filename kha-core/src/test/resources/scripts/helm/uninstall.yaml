use: ordinary
arguments: [uninstall, shop, web, --keep-history]
files: {/run/kha/charts/secret-values.json: null}
calls: [/opt/kha/helm uninstall shop --namespace web --kubeconfig /etc/kubernetes/admin.conf --keep-history]
