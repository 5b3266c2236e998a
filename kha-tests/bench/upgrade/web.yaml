apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  nginx.conf: |
    user root; pid /var/lib/nginx/pid; error_log stderr; events {}
    http { access_log off; server { listen 80; location / { return 200; } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: nginx
        image: kha.lab/nginx:1
        command: [nginx, -c, /etc/web/nginx.conf, -g, "daemon off;"]
        ports: [{containerPort: 80}]
        volumeMounts: [{name: web, mountPath: /etc/web}]
      volumes: [{name: web, configMap: {name: web}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
