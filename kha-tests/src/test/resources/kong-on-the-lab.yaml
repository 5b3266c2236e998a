# Values with which Kong's chart runs on the lab's image of nginx: a script takes the place of its entrypoint.
replicaCount: 1
image: {unifiedRepoTag: "kha.lab/nginx:1", effectiveSemver: "3.9"}
env: {database: postgres} # only then does the chart have its hooks
waitImage: {enabled: false}
lifecycle: null
terminationGracePeriodSeconds: 1
readinessProbe: {httpGet: {path: /nginx}, initialDelaySeconds: 1, periodSeconds: 1}
livenessProbe: {httpGet: {path: /nginx}}
proxy: {type: ClusterIP}
ingressController:
  enabled: false
  adminApi: {tls: {client: {enabled: true}}} # certificates that are random at each rendering
deployment:
  userDefinedVolumes: [{name: stand-in, configMap: {name: stand-in, defaultMode: 0755}}]
  userDefinedVolumeMounts: [{name: stand-in, mountPath: /usr/local/sbin}]
extraObjects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: stand-in}
    data:
      nginx: |
        #!/bin/sh
        case "$*" in *migrations*) exit 0 ;; esac
        exec httpd -f -p 8100 -h /usr/local/sbin
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
  # Gives the test time to kill something. Helm cannot create this hook again while it exists.
  - apiVersion: batch/v1
    kind: Job
    metadata:
      name: slow
      annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}
    spec:
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          containers: [{name: slow, image: "kha.lab/nginx:1", command: [sleep, "15"]}]
