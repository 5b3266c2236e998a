apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {install: "{{ .Release.IsInstall }}"}
{{- if not .Values.next }}
---
apiVersion: v1
kind: Secret
metadata: {name: only-copy}
stringData: {a: b}
{{- end }}
{{- if not .Values.next }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: refuse
  annotations: {helm.sh/hook: pre-delete}
spec:
  activeDeadlineSeconds: 1
  template: {spec: {restartPolicy: Never, containers: [{name: main, image: "kha.lab/busybox:1", command: ["false"]}]}}
{{- end }}
