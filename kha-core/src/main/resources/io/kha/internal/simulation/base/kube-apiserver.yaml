apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
  namespace: kube-system
  annotations:
    kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: ${address}:${port}
spec:
  hostNetwork: true
  containers:
    - name: kube-apiserver
      image: ${repository}/kube-apiserver:${version}
      command:
        - kube-apiserver
        - --advertise-address=${address}
        - --secure-port=${port}
        - --etcd-servers=${etcd}
        - --etcd-cafile=${etcd-ca}
        - --etcd-certfile=${etcd-cert}
        - --etcd-keyfile=${etcd-key}
