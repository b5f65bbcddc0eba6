# Zero-downtime deployments on Kubernetes
#
# The `shop` application defined below runs, but every release drops requests. Edit this file and
# implement `on_sigterm` in shutdown.rs so that users never notice. Keep the Service, the CPU
# request and the 60% target.
#
# The application starts listening after 2 s, but it can't serve requests until /readyz succeeds,
# after 20 to 60 s. A request takes up to 40 s. Requests can still reach a pod for up to 5 s after
# it starts terminating. The image has no shell and no `sleep` binary. The nodes are in three zones
# of different sizes and carry the label topology.kubernetes.io/zone.
#
# 1. `on_sigterm` stops accepting requests within 15 s. Once it has stopped accepting and no request
#    is in flight, it returns within 2 s. It never returns earlier.
# 2. Under normal load there are exactly 6 pods. When the load calls for 12 pods, all 12 are ready
#    within 5 minutes. There are never more than 15. After a peak, the count returns to 6 within 20
#    minutes.
# 3. A rollout completes within 15 minutes and doesn't exceed its progress deadline. Throughout,
#    there are at least 6 ready pods and at most 8 pods that aren't terminating.
# 4. A release that never becomes ready leaves 6 old pods serving. The Deployment reports the
#    problem within 5 minutes, and a rollback succeeds.
# 5. One node in each zone is drained, all at the same time. The drain completes within 15 minutes,
#    and at least 5 pods stay ready throughout.
# 6. The first 6 pods are placed so that at least 4 remain ready if any one zone goes down.
# In rules 2 to 5, no request may be dropped.
#
# Example: a pod starts terminating at t = 0. A request reaches it at t = 5 s and takes 40 s. The
# pod therefore has to accept requests until t = 5 s and must not be killed before t = 45 s.
#
# Before you start: which setting limits unavailable pods during a rollout, and which during a
# drain?
#
# How it's tested: a simulated cluster runs this file with your `on_sigterm`. Each test starts with
# a fresh cluster under normal load. The cluster picks the worst case that your settings allow. Its
# scheduler honors only hard constraints and otherwise puts all pods on one node.
#
# To run it on a real cluster, see "On your machine" in the chapter. The kind nodes need a zone
# label first:
# ```sh
# kubectl --kubeconfig ~/.kube/course label nodes --all topology.kubernetes.io/zone=a
# kubectl --kubeconfig ~/.kube/course apply -f manifests.yaml
# kubectl --kubeconfig ~/.kube/course rollout restart deployment/shop &&
#   kubectl --kubeconfig ~/.kube/course rollout status deployment/shop
# ```

apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  # TODO step 1: configure the rollout strategy and the progress deadline
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      # TODO step 2: spread the pods across zones and give them time to terminate
      containers:
        - name: shop
          image: shop:1.0
          ports:
            - name: http
              containerPort: 8080
          resources:
            requests:
              cpu: 200m
              memory: 64Mi
            limits:
              memory: 128Mi
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
          # TODO step 3: no traffic before the shop is ready, and none refused at shutdown
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: http
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  # TODO step 4: set the minimum and maximum replica counts
  minReplicas: 2
  maxReplicas: 4
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 60
---
# TODO step 5: write a PodDisruptionBudget, then delete the comments for all five steps
