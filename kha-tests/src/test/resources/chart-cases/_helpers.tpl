{{- define "pods" }}
  replicas: 0
  selector: {matchLabels: {app: main}}
  template:
    metadata: {labels: {app: main}}
    spec: {containers: [{name: main, image: "kha.lab/busybox:1"}]}
{{- end }}

{{- define "claim" -}}
{accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .Values.next | default false | ternary "2Gi" "1Gi" }}}}}
{{- end }}

{{/* Helm deletes the object that has such a hook's name. That stands in for a Job, which would need an image. */}}
{{- define "deletes" -}}
{helm.sh/hook: {{ . }}, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
{{- end }}

{{- define "crd" -}}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: {{ lower . }}s.cases.example.org}
spec:
  group: cases.example.org
  scope: Namespaced
  names: {kind: {{ . }}, plural: {{ lower . }}s}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                size: {type: string}
{{- end }}
