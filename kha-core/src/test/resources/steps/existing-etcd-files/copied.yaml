cluster: {existing-etcd: "https://10.0.0.21:2379"}
given:
  m2: {files: {/etc/kubernetes/pki/existing-etcd/ca.crt: ca, /etc/kubernetes/pki/existing-etcd/client.crt: crt, /etc/kubernetes/pki/existing-etcd/client.key: key}}
expect:
  change: files are missing
  ops:
    - write /etc/kubernetes/kha-existing-etcd 0644
    - write /etc/kubernetes/pki/existing-etcd/ca.crt 0644
    - write /etc/kubernetes/pki/existing-etcd/client.crt 0644
    - write /etc/kubernetes/pki/existing-etcd/client.key 0600
  later: [/etc/kubernetes/pki/existing-etcd/ca.crt, /etc/kubernetes/pki/existing-etcd/client.crt, /etc/kubernetes/pki/existing-etcd/client.key]
  contents: {/etc/kubernetes/pki/existing-etcd/client.key: key}
asks:
  - m2 File[path=/etc/kubernetes/pki/existing-etcd/ca.crt, depth=SECRET]
  - m2 File[path=/etc/kubernetes/pki/existing-etcd/client.crt, depth=SECRET]
  - m2 File[path=/etc/kubernetes/pki/existing-etcd/client.key, depth=SECRET]
