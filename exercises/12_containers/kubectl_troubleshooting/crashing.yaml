# These containers keep being restarted. Each Deployment needs two ready pods.
# - `mailer` runs with the mail server smtp.mail, and its root filesystem stays read-only.
# - `thumbnails` runs with a memory limit of at most 512Mi.
# - `search` runs, and still has a working HTTP liveness probe.
#
# The full statement is in pending.yaml.

# TODO step 2: stop the restarts, and delete this line

apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
spec:
  replicas: 2
  selector:
    matchLabels: {app: mailer}
  template:
    metadata:
      labels: {app: mailer}
    spec:
      containers:
        - name: mailer
          image: mailer:3.0.2
          env:
            - name: SMTP_SERVER
              value: smtp.mail
          securityContext:
            readOnlyRootFilesystem: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: thumbnails
spec:
  replicas: 2
  selector:
    matchLabels: {app: thumbnails}
  template:
    metadata:
      labels: {app: thumbnails}
    spec:
      containers:
        - name: thumbnails
          image: thumbnails:1.2.0
          resources:
            limits: {memory: 256Mi}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
spec:
  replicas: 2
  selector:
    matchLabels: {app: search}
  template:
    metadata:
      labels: {app: search}
    spec:
      containers:
        - name: search
          image: search:5.1.0
          livenessProbe:
            httpGet: {path: /health, port: 9200}
