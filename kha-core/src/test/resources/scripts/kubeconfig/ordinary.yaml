arguments: [/etc/kubernetes/admin.conf, /etc/kubernetes/pki/admin, 'https://10.0.0.10:8443', prod, kubernetes-admin]
files:
  /etc/kubernetes/pki/ca.crt: an authority whose text is longer than one line of base64 would be
  /etc/kubernetes/pki/admin.crt: certificate
  /etc/kubernetes/pki/admin.key: key
  /etc/kubernetes/admin.conf: former
output: ''
after:
  /etc/kubernetes/admin.conf:
    mode: 600
    text: |
      apiVersion: v1
      kind: Config
      clusters:
      - name: 'prod'
        cluster:
          certificate-authority-data: YW4gYXV0aG9yaXR5IHdob3NlIHRleHQgaXMgbG9uZ2VyIHRoYW4gb25lIGxpbmUgb2YgYmFzZTY0IHdvdWxkIGJl
          server: https://10.0.0.10:8443
      users:
      - name: 'kubernetes-admin'
        user:
          client-certificate-data: Y2VydGlmaWNhdGU=
          client-key-data: a2V5
      contexts:
      - name: 'kubernetes-admin@prod'
        context: {cluster: 'prod', user: 'kubernetes-admin'}
      current-context: 'kubernetes-admin@prod'
