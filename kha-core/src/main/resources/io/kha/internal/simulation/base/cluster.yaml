# What kubeadm init puts into the API, each with the path it is under.
path: /api/v1/namespaces/default
---
path: /api/v1/namespaces/kube-system
---
path: /api/v1/namespaces/kube-public
---
path: /api/v1/namespaces/kube-node-lease
---
path: /api/v1/namespaces/kube-public/configmaps/cluster-info
data:
  kubeconfig: |
    apiVersion: v1
    clusters:
    - cluster:
        certificate-authority-data: ${authority}
        server: ${server}
      name: ""
    kind: Config
---
path: /apis/apps/v1/namespaces/kube-system/deployments/coredns
metadata:
  labels:
    k8s-app: kube-dns
spec:
  replicas: 2
  selector:
    matchLabels:
      k8s-app: kube-dns
  template:
    metadata:
      labels:
        k8s-app: kube-dns
    spec:
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
        - {key: node-role.kubernetes.io/master, effect: NoSchedule}
      serviceAccountName: coredns
      volumes: [{name: config-volume, configMap: {name: coredns}}]
      containers:
        - name: coredns
          image: ${coredns}
          resources: {limits: {memory: 170Mi}, requests: {cpu: 100m, memory: 70Mi}}
---
path: /api/v1/namespaces/kube-system/configmaps/coredns
data:
  Corefile: |
    .:53 {
        forward . /etc/resolv.conf
    }
---
path: /api/v1/namespaces/kube-system/services/kube-dns
metadata:
  labels:
    k8s-app: kube-dns
spec:
  clusterIP: ${dns}
  selector:
    k8s-app: kube-dns
---
path: /api/v1/namespaces/kube-system/serviceaccounts/coredns
---
path: /apis/rbac.authorization.k8s.io/v1/clusterroles/system:coredns
rules:
  - {apiGroups: [""], resources: [endpoints, services, pods, namespaces], verbs: [list, watch]}
---
path: /apis/rbac.authorization.k8s.io/v1/clusterrolebindings/system:coredns
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:coredns"}
subjects: [{kind: ServiceAccount, name: coredns, namespace: kube-system}]
---
path: /api/v1/namespaces/kube-system/serviceaccounts/kube-proxy
---
path: /apis/rbac.authorization.k8s.io/v1/clusterrolebindings/kubeadm:node-proxier
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:node-proxier"}
subjects: [{kind: ServiceAccount, name: kube-proxy, namespace: kube-system}]
---
path: /api/v1/namespaces/kube-system/configmaps/kube-proxy
metadata:
  labels:
    app: kube-proxy
data:
  config.conf: |
    apiVersion: kubeproxy.config.k8s.io/v1alpha1
    kind: KubeProxyConfiguration
  kubeconfig.conf: |
    apiVersion: v1
    kind: Config
    clusters:
    - cluster:
        certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
        server: ${server}
      name: default
    contexts:
    - context:
        cluster: default
        namespace: default
        user: default
      name: default
    current-context: default
    users:
    - name: default
      user:
        tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
---
path: /apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy
metadata:
  labels:
    k8s-app: kube-proxy
spec:
  selector:
    matchLabels:
      k8s-app: kube-proxy
  template:
    metadata:
      labels:
        k8s-app: kube-proxy
    spec:
      tolerations:
        - operator: Exists
      serviceAccountName: kube-proxy
      volumes: [{name: kube-proxy, configMap: {name: kube-proxy}}]
      containers:
        - name: kube-proxy
          image: ${repository}/kube-proxy:${version}
