# A service account that may request its own tokens.
{apiVersion: v1, kind: ServiceAccount, metadata: {name: early}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: early}
rules: [{apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [early], verbs: [create]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: early}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: early}
subjects: [{kind: ServiceAccount, name: early, namespace: default}]
