{{- $namespace := .Release.Namespace }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: {{ $namespace }}}
spec:
  replicas: {{ .Values.replicas }}
  paused: false
  {{- if .Values.recreate }}
  strategy: {type: Recreate}
  {{- end }}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      terminationGracePeriodSeconds: 0
      {{- if .Values.debug }}
      nodeSelector: {kubernetes.io/os: linux}
      volumes: [{name: dumps, emptyDir: {}}]
      {{- end }}
      containers:
        - name: {{ .Values.container }}
          image: kha.lab/busybox:1
          command: [sleep, "86400"]
          resources: {requests: {cpu: "0.01"}}
          ports: [{name: dns, containerPort: 53, protocol: UDP}, {name: dns-tcp, containerPort: 53}]
          env:
            - {name: LEVEL, value: info}
            {{- if .Values.debug }}
            - {name: NO_LOGIN, value: "true"}
          volumeMounts: [{name: dumps, mountPath: /dumps}]
            {{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: {{ $namespace }}}
spec:
  replicas: 0
  serviceName: db
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "kha.lab/busybox:1"}]}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .Values.size }}}}}}
---
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: {{ $namespace }}}
spec: {selector: {app: shop}, ports: [{name: http, port: {{ .Values.port }}}]}
---
apiVersion: v1
kind: Secret
metadata: {name: users, namespace: {{ $namespace }}}
stringData:
  {{- range .Values.users }}
  {{ . }}: password-of-{{ . }}
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: {{ $namespace }}}
data:
  mode: a
  {{- with .Values.colour }}
  colour: {{ . }}
  {{- end }}
{{- if .Values.debug }}
---
apiVersion: v1
kind: Service
metadata: {name: shop-debug, namespace: {{ $namespace }}}
spec: {selector: {app: shop}, ports: [{port: 5005}]}
{{- end }}
{{- if .Values.claim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, namespace: {{ $namespace }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
{{- if .Values.random }}
---
apiVersion: v1
kind: Secret
metadata: {name: random, namespace: {{ $namespace }}}
stringData: {key: {{ randAlpha 16 }}}
{{- end }}
{{- if .Capabilities.APIVersions.Has "example.org/v1" }}
---
apiVersion: example.org/v1
kind: Widget
metadata: {name: shop, namespace: {{ $namespace }}}
spec:
  size: {{ .Values.port }}
  {{- if .Values.debug }}
  tls: true
  {{- end }}
{{- end }}
{{- if eq .Values.failing "object" }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: broken, namespace: {{ $namespace }}}
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: c}}, spec: {containers: []}}}
{{- else if eq .Values.failing "hook" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: hook, namespace: {{ $namespace }}, annotations: {helm.sh/hook: "post-install,post-upgrade"}}
data: {"not a key": ""}
{{- else if .Values.hooked }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: installed, namespace: {{ $namespace }}, annotations: {helm.sh/hook: post-install}}
{{- end }}
