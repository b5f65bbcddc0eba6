apiVersion: apps/v1
kind: Deployment
metadata:
  name: conduit-worker
spec:
  # Each replica opens up to DATABASE_POOL_SIZE connections.
  replicas: 1
  selector:
    matchLabels:
      app: conduit-worker
  template:
    metadata:
      labels:
        app: conduit-worker
    spec:
      # Longer than SHUTDOWN_GRACE_SECONDS, so the service exits before Kubernetes sends SIGKILL.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
      containers:
        - name: conduit
          image: conduit:0.1.0
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: ROLE
              value: worker
            - name: NOTIFY_URL
              value: http://notifications/notifications
            - name: SHUTDOWN_GRACE_SECONDS
              value: "20"
            # The Secret is created separately, so its value never enters version control.
            - name: TOKEN_SECRET
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: token-secret
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: database-url
          readinessProbe:
            httpGet:
              path: /ready
              port: http
          livenessProbe:
            httpGet:
              path: /health
              port: http
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 512Mi
