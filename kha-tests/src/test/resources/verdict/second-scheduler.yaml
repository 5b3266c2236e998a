# A user's scheduler, whose process looks like the master's own: it has the same name, and a file in /etc/kubernetes.
{apiVersion: v1, kind: ServiceAccount, metadata: {name: second-scheduler, namespace: kube-system}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: second-scheduler}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kube-scheduler"}
subjects: [{kind: ServiceAccount, name: second-scheduler, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: second-scheduler-volumes}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:volume-scheduler"}
subjects: [{kind: ServiceAccount, name: second-scheduler, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: second-scheduler, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects: [{kind: ServiceAccount, name: second-scheduler, namespace: kube-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: second-scheduler, namespace: kube-system}
data:
  scheduler-config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    profiles: [{schedulerName: second}]
    leaderElection: {leaderElect: false}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: second-scheduler, namespace: kube-system}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {component: scheduler, version: second}}
  template:
    metadata: {labels: {component: scheduler, tier: control-plane, version: second}}
    spec:
      nodeName: master-1
      serviceAccountName: second-scheduler
      terminationGracePeriodSeconds: 1
      containers:
        - name: kube-scheduler
          image: IMAGE
          command: [kube-scheduler, --config=/etc/kubernetes/scheduler-config.yaml]
          readinessProbe: {httpGet: {path: /healthz, port: 10259, scheme: HTTPS}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: config, mountPath: /etc/kubernetes}]
      volumes: [{name: config, configMap: {name: second-scheduler}}]
