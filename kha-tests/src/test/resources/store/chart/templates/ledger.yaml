apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  serviceName: ledger
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  selector: {matchLabels: {app: ledger}}
  volumeClaimTemplates:
    - {metadata: {name: books}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {name: ledger, image: "kha.lab/busybox:1", command: [sleep, "86400"], volumeMounts: [{name: books, mountPath: /books}]}
