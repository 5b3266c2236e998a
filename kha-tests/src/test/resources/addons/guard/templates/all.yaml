{{- $pair := genSelfSignedCert "guard" nil (list "guard.guard.svc") 1 }}
apiVersion: v1
kind: ConfigMap
metadata: {name: guard}
data:
  certificate: {{ quote $pair.Cert }}
  key: {{ quote $pair.Key }}
  nginx.conf: |
    daemon off;
    user root;
    pid /tmp/pid;
    error_log stderr;
    events {}
    http {
      access_log off;
      default_type application/json;
      server {
        listen 9443 ssl;
        ssl_certificate /guard/certificate;
        ssl_certificate_key /guard/key;
        return 200 '{"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1beta1", "response": {"allowed": true}}';
      }
    }
---
# Without a probe the pod is Ready long before it listens.
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard}
spec:
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec:
      terminationGracePeriodSeconds: 0
      volumes: [{name: guard, configMap: {name: guard}}]
      containers:
        - name: guard
          image: kha.lab/nginx:1
          command: [sh, -c, "sleep {{ .Values.late }} && exec /usr/lib/nginx/nginx -c /guard/nginx.conf"]
          volumeMounts: [{name: guard, mountPath: /guard}]
---
apiVersion: v1
kind: Service
metadata: {name: guard}
spec: {selector: {app: guard}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.org
    clientConfig: {service: {namespace: guard, name: guard}, caBundle: {{ b64enc $pair.Cert }}}
    rules: [{operations: ["*"], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
    objectSelector: {matchLabels: {guarded: "true"}}
    admissionReviewVersions: [v1beta1]
    sideEffects: None
