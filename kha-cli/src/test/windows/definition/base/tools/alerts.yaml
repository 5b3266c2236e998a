apiVersion: v1
kind: ConfigMap
metadata: {name: alerts, namespace: default}
data:
  text: |
    on
