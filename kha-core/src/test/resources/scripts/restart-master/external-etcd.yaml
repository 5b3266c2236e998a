use: ordinary
start: spawn etcd --cert-file=/etc/kubernetes/pki/etcd/server.crt
calls: [..., kill kube-apiserver, systemctl start kubelet]
