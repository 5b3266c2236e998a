apiVersion: v1
kind: Secret
metadata: {name: signing}
data: {key: {{ randAlphaNum 16 | b64enc }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: portal}
spec:
  {{- include "pods" . }}
