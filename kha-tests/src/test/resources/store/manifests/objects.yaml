apiVersion: v1
kind: PersistentVolume
metadata: {name: first}
spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/first}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: second}
spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/second}}
---
apiVersion: v1
kind: Secret
metadata: {name: mail}
stringData: {user: postmaster, password: letters-4711}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: front, image: "kha.lab/busybox:1", command: [sleep, "86400"]}]
