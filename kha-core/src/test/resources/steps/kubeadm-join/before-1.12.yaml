given: {m1: {files: {/etc/kubernetes/pki/ca.crt: {ca: one kubernetes}, /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}}}}
cluster: {kubernetes: 1.11.3, runtime: docker}
on: w1
expect:
  change: the host has not joined
  ops:
    - "wait until the host reaches the API at 10.0.0.80:8443"
    - write /etc/kubernetes/pki/ca.crt 0644
    - write /etc/kubernetes/kubelet.conf 0600
    - write /etc/kubernetes/kha-join.yaml 0600
    - "systemd: restart kubelet.service"
    - write /var/lib/kha/node 0644
  later: [/etc/kubernetes/pki/ca.crt, /etc/kubernetes/kubelet.conf]
asks:
  - "m1 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]"
