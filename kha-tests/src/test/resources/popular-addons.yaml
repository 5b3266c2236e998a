# The add-ons of PopularAddonsTest. <A|B> is A at the installation and B at the upgrade.
# Each MARK becomes a marker of its own, and MARK64 one in base64. The charts put all of them into Secrets, and none is declared secret.
- {name: gateway-api, manifests: gateway-api-<1.5.1|1.6.1>.yaml}
- {name: argocd, manifests: argocd-<3.4.7|3.5.1>.yaml, namespace: argocd}
- name: monitoring
  chart: kube-prometheus-stack-<86.3.2|88.5.3>.tgz
  namespace: monitoring
  values:
    alertmanager:
      config:
        global: {slack_api_url: "https://chat.example.org/MARK"}
        receivers: [{name: "null"}, {name: pager, pagerduty_configs: [{routing_key: MARK}]}]
      templateFiles: {own.tmpl: MARK}
      extraSecret: {data: {users: MARK}}
    prometheus:
      extraSecret: {data: {users: MARK}}
      prometheusSpec:
        retention: <10d|20d>
        additionalScrapeConfigs: [{job_name: own, params: {code: [MARK]}}]
        additionalAlertManagerConfigs: [{path_prefix: MARK}]
        additionalAlertRelabelConfigs: [{replacement: MARK}]
        thanos: {objectStorageConfig: {secret: {config: {bucket: MARK}}}}
    thanosRuler:
      enabled: true
      extraSecret: {data: {users: MARK}}
      thanosRulerSpec:
        alertmanagersConfig: {secret: {prefix: MARK}}
        objectStorageConfig: {secret: {bucket: MARK}}
        queryConfig: {secret: [{prefix: MARK}]}
    grafana:
      adminUser: MARK
      adminPassword: MARK
      ldap: {enabled: true, config: MARK}
      envRenderSecret: {OWN: MARK}
      datasources: {own.yaml: {secret: {url: MARK}}}
      notifiers: {chat.yaml: {secret: {url: MARK}}}
      alerting: {points.yaml: {secret: {url: MARK}}}
    kube-state-metrics: {kubeconfig: {enabled: true, secret: MARK64}}
- name: cert-manager
  chart: cert-manager-<1.20.3|1.21.1>.tgz
  namespace: cert-manager
  values: {crds: {enabled: true}, replicaCount: <1|2>}
- name: ingress-nginx
  chart: ingress-nginx-<4.14.5|4.15.1>.tgz
  namespace: ingress-nginx
  # No pod answers for the webhook, and Longhorn has an Ingress.
  values: {dhParam: MARK64, controller: {admissionWebhooks: {failurePolicy: Ignore}}}
- name: argo
  chart: argo-cd-<9.7.1|10.1.1>.tgz
  namespace: argo
  values:
    crds: {install: false}
    configs:
      secret:
        githubSecret: MARK
        gitlabSecret: MARK
        bitbucketUUID: MARK
        bitbucketServerSecret: MARK
        gogsSecret: MARK
        azureDevops: {username: MARK, password: MARK}
        argocdServerAdminPassword: MARK
        extra: {dex.ldap.bindPW: MARK}
      clusterCredentials: {other: {server: MARK, config: {bearerToken: MARK}}}
      repositories: {own: {url: MARK}}
      credentialTemplates: {own: {username: MARK}}
    notifications: {secret: {items: {chat: MARK}}}
    externalRedis: {username: MARK, password: MARK}
    server: {certificateSecret: {enabled: true, crt: MARK, key: MARK}}
    repoServer: {certificateSecret: {enabled: true, ca: MARK, crt: MARK, key: MARK}}
    dex: {certificateSecret: {enabled: true, ca: MARK, crt: MARK, key: MARK}}
- name: longhorn
  chart: longhorn-<1.11.3|1.12.1>.tgz
  namespace: longhorn-system
  values:
    privateRegistry: {createSecret: true, registrySecret: pull, registryUrl: kha.lab, registryUser: MARK, registryPasswd: MARK}
    ingress: {enabled: true, secrets: [{name: ui, certificate: MARK, key: MARK}]}
- name: kyverno
  chart: kyverno-<3.5.3|3.6.4>.tgz
  namespace: kyverno
  values: {imagePullSecrets: {pull: {registry: MARK, username: MARK, password: MARK}}}
- {name: external-secrets, chart: external-secrets-<2.8.0|2.9.0>.tgz, namespace: external-secrets}
- name: cnpg
  chart: cloudnative-pg-<0.28.3|0.29.0>.tgz
  namespace: cnpg-system
  values: {config: {secret: true, data: {OWN: MARK}}}
- name: loki
  chart: loki-<18.2.0|18.11.0>.tgz
  namespace: loki
  values:
    loki:
      configStorageType: Secret
      useTestSchema: true
      storage:
        type: azure
        bucketNames: {chunks: MARK, ruler: MARK}
        azure: {accountName: MARK, accountKey: MARK, connectionString: MARK}
    gateway: {basicAuth: {enabled: true, htpasswd: MARK}}
    read: {replicas: 0}
    write: {replicas: 0}
    backend: {replicas: 0}
- name: postgresql
  chart: postgresql-<16.7.27|17.1.0>.tgz
  namespace: postgresql
  values:
    architecture: replication
    auth: {username: shop, database: shop, postgresPassword: MARK, password: MARK, replicationPassword: MARK}
    ldap: {enabled: true, server: ldap.example.org, bindpw: MARK}
- {name: istio-base, chart: base-<1.29.6|1.30.3>.tgz, namespace: istio-system}
- {name: istiod, chart: istiod-<1.29.6|1.30.3>.tgz, namespace: istio-system}
- {name: nfs, chart: csi-driver-nfs-<4.12.1|4.13.4>.tgz, namespace: nfs}
- name: traefik
  chart: traefik-<40.2.0|41.3.0>.tgz
  namespace: traefik
  values: {deployment: {replicas: <1|2>}}
- name: harbor
  chart: harbor-<1.18.4|1.19.1>.tgz
  namespace: harbor
  values:
    harborAdminPassword: MARK
    secretKey: MARK
    core: {secret: MARK, xsrfKey: MARK, tokenKey: MARK, tokenCert: MARK, configureUserSettings: MARK}
    jobservice: {secret: MARK}
    registry: {secret: MARK, credentials: {password: MARK, htpasswdString: MARK}}
    database: {internal: {password: MARK}}
    trivy: {gitHubToken: MARK}
    persistence: {imageChartStorage: {type: s3, s3: {accesskey: MARK, secretkey: MARK}}}
    internalTLS:
      enabled: true
      certSource: manual
      trustCa: MARK
      core: {crt: MARK, key: MARK}
      jobservice: {crt: MARK, key: MARK}
      registry: {crt: MARK, key: MARK}
      portal: {crt: MARK, key: MARK}
      trivy: {crt: MARK, key: MARK}
- name: velero
  chart: velero-<11.4.0|12.1.0>.tgz
  namespace: velero
  values:
    credentials: {secretContents: {cloud: MARK}, extraEnvVars: {OWN: MARK}}
    snapshotsEnabled: false
    configuration: {backupStorageLocation: [{name: default, provider: aws, bucket: backups}]}
