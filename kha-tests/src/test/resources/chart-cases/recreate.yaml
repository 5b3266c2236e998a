{{- range list "{}" (include "deletes" "pre-upgrade") }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store, annotations: {{ . }}}
spec:
  {{- include "pods" $ }}
  serviceName: store
  volumeClaimTemplates: [{metadata: {name: data}, spec: {{ include "claim" $ }}}]
{{- end }}
