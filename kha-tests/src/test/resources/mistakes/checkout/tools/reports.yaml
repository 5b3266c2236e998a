apiVersion: v1
kind: Namespace
metadata: {name: tools}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: reports, namespace: tools}
---
apiVersion: v1
kind: Secret
metadata: {name: signing, namespace: tools}
data:
  current: Y3VycmVudA==
  former: Zm9ybWVy
