apiVersion: v1
kind: ServiceAccount
metadata:
  name: deployer
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: release-shop
rules:
  # `set image` and `rollout undo` patch the Deployment, and `rollout status` watches it.
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [shop]
    verbs: [get, list, watch, patch]
  # `rollout undo` finds the previous revision here. These names are generated, and so are the pods'.
  - apiGroups: [apps]
    resources: [replicasets]
    verbs: [list]
  - apiGroups: [""]
    resources: [pods, pods/log]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: deployer
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: release-shop
subjects:
  - kind: ServiceAccount
    name: deployer
    namespace: default
