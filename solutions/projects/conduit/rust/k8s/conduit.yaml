apiVersion: apps/v1
kind: Deployment
metadata:
  name: conduit
spec:
  # All state is in PostgreSQL, so any pod can serve any request.
  replicas: 2
  # A new pod has to be ready before an old one is stopped.
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: conduit
  template:
    metadata:
      labels:
        app: conduit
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
            - name: SHUTDOWN_GRACE_SECONDS
              value: "20"
            # Kubernetes sends SIGTERM while it is still removing the pod from the Service.
            - name: SHUTDOWN_DELAY_MS
              value: "5000"
            # Without this variable, comments are stored unchecked.
            - name: MODERATION_URL
              value: http://moderation/check
            # The Secret is created separately, so its value never enters version control.
            - name: TOKEN_SECRET
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: token-secret
            # The URL contains the database password.
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: database-url
            # Without this key in the Secret, every read uses the primary.
            - name: DATABASE_REPLICA_URL
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: database-replica-url
                  optional: true
            # Without this key in the Secret, the service runs without a cache.
            - name: REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: redis-url
                  optional: true
            - name: PAYMENTS_URL
              value: http://conduit-payments
            # This token can't authorize a payout. Without it, balances are unavailable.
            - name: SERVICE_TOKEN
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: payments-read-token
                  optional: true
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
---
apiVersion: v1
kind: Service
metadata:
  name: conduit
spec:
  selector:
    app: conduit
  ports:
    - port: 80
      targetPort: http
