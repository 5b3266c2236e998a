# A manifest with the fields that kha reads. WrongTypesTest replaces them one by one.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: privileged}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop, annotations: {note: text}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        hostNetwork: false
        hostUsers: true
        nodeSelector: {kubernetes.io/os: linux}
        tolerations: [{key: gpu, operator: Exists, effect: NoSchedule}]
        volumes: [{name: data, hostPath: {path: /srv}}]
        containers:
        - name: web
          image: registry.example.org/web:1
          env: [{name: MODE, value: fast}]
          ports: [{containerPort: 80, hostPort: 8080, protocol: TCP}]
          resources: {requests: {cpu: 100m}}
          securityContext: {privileged: false, allowPrivilegeEscalation: false}
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: shop}
  spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: web, namespace: shop}
  spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
- {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: swordfish}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: queues.example.org}
  spec:
    group: example.org
    scope: Namespaced
    names: {kind: Queue, plural: queues}
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
