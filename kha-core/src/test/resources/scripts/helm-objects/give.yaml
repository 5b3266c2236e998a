use: keep
arguments: [give, web/store, web/PersistentVolumeClaim/data]
calls:
  - as_admin label -n web --overwrite --field-selector metadata.name=data -- PersistentVolumeClaim app.kubernetes.io/managed-by=Helm
  - as_admin annotate -n web --overwrite --field-selector metadata.name=data -- PersistentVolumeClaim meta.helm.sh/release-namespace=web meta.helm.sh/release-name=store io.kha/digest-
