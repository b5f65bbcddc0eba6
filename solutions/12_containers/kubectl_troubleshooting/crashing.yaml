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
            - name: SMTP_HOST
              value: smtp.mail
          securityContext:
            readOnlyRootFilesystem: true
          volumeMounts:
            - {name: spool, mountPath: /var/spool/mailer}
      volumes:
        - {name: spool, emptyDir: {}}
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
            # The program allocates 340 MiB. The rest is headroom.
            limits: {memory: 448Mi}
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
            httpGet: {path: /healthz, port: 9200}
