# What the user has made before any add-on came. No add-on gives the entry `own`.
- {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: default}, data: {own: by hand}}
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Secret, metadata: {name: licence, namespace: shop}, data: {own: YnkgaGFuZA==}}
- apiVersion: v1
  kind: Pod
  metadata: {name: import, namespace: default}
  spec: {nodeName: ip-10-0-0-21, containers: [{name: a, image: a}], volumes: [{name: work, emptyDir: {}}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cache, namespace: default}
  spec:
    selector: {matchLabels: {app: cache}}
    template:
      metadata: {labels: {app: cache}}
      spec: {nodeSelector: {disk: ssd}, containers: [{name: a, image: a}], volumes: [{name: work, emptyDir: {}}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: training, namespace: default}
  spec:
    selector: {matchLabels: {app: training}}
    template:
      metadata: {labels: {app: training}}
      spec: {tolerations: [{key: example.org/gpu, operator: Exists}], containers: [{name: a, image: a}]}
