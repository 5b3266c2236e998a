{{- range until 20 }}
---
{{ include "crd" (print "Large" .) }}
{{- range until 1500 }}
                field{{ . }}:
                  type: string
                  description: With these fields the chart has 4 MB of CRDs, as Kyverno has.
{{- end }}
{{- end }}
