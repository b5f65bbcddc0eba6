# Lab: Drain a node and grant least privilege with kubectl
#
# The platform team has two requests. They can't upgrade the cluster's three nodes, because
# `kubectl drain` hangs on your `checkout` pods. They also want your pipeline to stop using an
# administrator's credentials.
#
# Fix the Deployment and the PodDisruptionBudget in this file. In access.yaml, write a ServiceAccount
# named `deployer` and its permissions, in the namespace `default`. The Deployment `shop` already exists.
# 1. `checkout` has three ready pods. Each requests at least the 700m of CPU that it uses at peak.
# 2. A node can be drained, and all three pods are then ready on the other two nodes.
# 3. Evictions never leave fewer than two ready pods, even if several nodes are drained at once.
# 4. `deployer` can run the pipeline's kubectl commands: `set image deployment/shop web=shop:1.1`,
#    `rollout status deployment/shop`, `logs -l app=shop` and `rollout undo deployment/shop`.
# 5. It can't create or delete anything, and can only modify the Deployment `shop`. It can only read
#    Deployments, ReplicaSets, pods and their logs.
# 6. No other account gains a permission.
#
# Example: `backlings serve kubectl_drain_rbac` starts the cluster and applies your files. Follow
# its instructions in a second terminal, and then run these commands:
#    lab kubectl drain node-1 --timeout=10s
#    lab kubectl auth can-i get secrets --as=system:serviceaccount:default:deployer
#
# How it's tested: `kubectl apply` sends each file to a real control plane. The tests evict pods as
# a drain does, run the four commands as your account, and ask the API server what else it may do.

# TODO step 1: let a node be drained, and delete this line

apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
spec:
  replicas: 3
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels: {app: checkout}
  template:
    metadata:
      labels: {app: checkout}
    spec:
      containers:
        - name: checkout
          image: checkout:4.6.1
          resources:
            requests: {cpu: 1500m, memory: 128Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: checkout
spec:
  minAvailable: 3
  selector:
    matchLabels: {app: checkout}
