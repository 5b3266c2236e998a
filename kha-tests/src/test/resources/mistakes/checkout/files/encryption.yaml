apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc: {keys: [{name: first, secret: dGhlIGtleSBvZiBhbGwgU2VjcmV0cyBpbiB0ZXN0cy4=}]}
      - identity: {}
