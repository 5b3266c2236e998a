apiVersion: v1
kind: ConfigMap
metadata: {name: zones, namespace: default}
data:
  text: |
    north
