{{- range list "{}" (include "deletes" "pre-delete") }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, annotations: {{ . }}}
spec: {{ include "claim" $ }}
{{- end }}
