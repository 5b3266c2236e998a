{{ include "crd" "Store" }}
{{- if not .Values.next }}
                backup: {type: string}
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator}
