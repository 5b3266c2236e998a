use: server
answers: {as_admin get secret *: echo secret/sh.helm.release.v1.shop.v2}
calls:
  - ...
  - as_admin get secret *
  - /opt/kha/helm template shop --namespace web --kubeconfig /etc/kubernetes/admin.conf /run/kha/charts/chart.tgz --is-upgrade --dry-run=server --validate
  - gzip -n
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# server 0123abcd\nThe password is swordfish\n\n# kha: kinds", mode: '600'}
