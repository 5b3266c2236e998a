use: ordinary
files:
  /etc/kubernetes/manifests/etcd.yaml: {mode: 600, text: "metadata: {}\nspec:\n    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt\n"}
calls: [...]
after:
  /etc/kubernetes/manifests/etcd.yaml: {has: "spec:\n  securityContext: # kha's hardening\n    runAsUser: 998 # kha's hardening\n"}
