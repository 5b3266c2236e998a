use: server
answers:
  /opt/kha/helm template *: |
    cd /run/kha/charts && mkdir -p all/shop/charts/crds/{crds,templates}
    echo a CustomResourceDefinition >all/shop/charts/crds/crds/carts.yaml
    echo a Job >all/shop/charts/crds/templates/job.yaml
  as_admin create *: echo AlreadyExists >&2; exit 1
  as_admin get -o name -f *: echo customresourcedefinition.apiextensions.k8s.io/carts; echo validatingadmissionpolicy/safe
  as_admin wait *: ''
tolerated: {as_admin create *: the wait tells whether the kinds are there}
calls: [..., as_admin create --field-manager=helm -f /run/kha/charts/kinds, ..., as_admin wait * customresourcedefinition.apiextensions.k8s.io/carts, ..., /opt/kha/helm upgrade shop *, gzip -n]
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# server 0123abcd\na\nhook\nThe password is swordfish\n\n# kha: kinds\na CustomResourceDefinition", mode: '600'}
