apiVersion: v1
kind: Node
metadata:
  name: ${name}
  labels:
    kubernetes.io/hostname: ${name}
    kubernetes.io/os: linux
    beta.kubernetes.io/os: linux
spec: {}
status:
  addresses:
    - type: InternalIP
      address: ${address}
    - type: Hostname
      address: ${name}
  conditions: []
