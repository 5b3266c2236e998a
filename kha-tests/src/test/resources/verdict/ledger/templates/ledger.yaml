# Its pod crashes at once. Without the probe, it could count as ready for a moment.
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      nodeName: master-2
      containers:
        - name: ledger
          image: kha.lab/busybox:1
          command: [sh, -c, "echo no such journal; exit 42"]
          readinessProbe: {tcpSocket: {port: 80}}
