# Lab: Troubleshoot broken workloads with kubectl
#
# Your team has moved eight services to a new cluster. Every manifest was accepted, but none of the
# services works. Use `get`, `describe`, `events` and `logs` to find out why. Fixing one fault can
# reveal another.
#
# Fix the manifests in three files. The containers in this one never start, those in crashing.yaml
# keep being restarted, and those in unreachable.yaml run but get no requests.
#
# Every Deployment must end up with two ready pods, and run the image that the ConfigMap `releases`
# lists for it. Don't change that ConfigMap or the Secret.
# 1. `catalog` and `payments` run, and `payments` gets its API_KEY from the existing Secret.
# 2. `reports` runs, and requests half a CPU.
# 3. `mailer` runs with the mail server smtp.mail, and its root filesystem stays read-only.
# 4. `thumbnails` runs with a memory limit of at most 512Mi.
# 5. `search` runs, and still has a working HTTP liveness probe.
# 6. Port 80 of the Services `cart` and `checkout` routes to both pods of the Deployment with the
#    same name. The pods still have a readiness probe for /readyz.
#
# Example: `backlings serve kubectl_troubleshooting` starts the cluster and applies your files.
# Follow its instructions in a second terminal, and then run these commands in this directory:
#    lab kubectl get pods
#    lab kubectl describe pods -l app=catalog
#    lab kubectl apply -f pending.yaml
#
# How it's tested: `kubectl apply` sends each file to a real control plane, and the tests check the
# resulting pods and endpoints. A failure shows the symptom, so do the diagnosis with `serve`.
# What you change there doesn't count, so put every fix in your files.

# TODO step 1: get these containers to start, and delete this line

apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  replicas: 2
  selector:
    matchLabels: {app: catalog}
  template:
    metadata:
      labels: {app: catalog}
    spec:
      containers:
        - name: catalog
          image: catalog:2.4
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: payments
spec:
  replicas: 2
  selector:
    matchLabels: {app: payments}
  template:
    metadata:
      labels: {app: payments}
    spec:
      containers:
        - name: payments
          image: payments:1.8.0
          env:
            - name: API_KEY
              valueFrom:
                secretKeyRef: {name: payment-provider, key: api-key}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reports
spec:
  replicas: 2
  selector:
    matchLabels: {app: reports}
  template:
    metadata:
      labels: {app: reports}
    spec:
      containers:
        - name: reports
          image: reports:0.9.3
          resources:
            requests: {cpu: 500, memory: 64Mi}
