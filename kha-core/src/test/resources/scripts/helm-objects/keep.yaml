use: api
arguments: [keep, web/PersistentVolumeClaim/data, web/Namespace/web/found]
answers: {as_admin *: ''}
calls:
  - as_admin annotate -n web --overwrite --field-selector metadata.name=data -- PersistentVolumeClaim helm.sh/resource-policy=keep
  - as_admin annotate -n web --overwrite --field-selector metadata.name=web -- Namespace helm.sh/resource-policy=keep io.kha/found=true
