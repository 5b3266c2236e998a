apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: kube-system
spec:
  hostNetwork: true
  volumes:
    - name: etcd-data
      hostPath:
        path: ${data}
  containers:
    - name: etcd
      volumeMounts:
        - name: etcd-data
          mountPath: ${data}
      command:
        - etcd
        - --name=${name}
        - --data-dir=${data}
        - --advertise-client-urls=${url}:2379
        - --initial-advertise-peer-urls=${url}:2380
        - --initial-cluster=${members}
        - --initial-cluster-state=${state}
        - --snapshot-count=10000
