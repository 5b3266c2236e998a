apiVersion: v1
kind: Config
clusters:
  - name: ${cluster}
    cluster:
      certificate-authority-data: ${ca}
      server: ${server}
contexts:
  - name: ${user}@${cluster}
    context:
      cluster: ${cluster}
      user: ${user}
current-context: ${user}@${cluster}
users:
  - name: ${user}
    user:
      client-certificate-data: ${certificate}
      client-key-data: ${key}
