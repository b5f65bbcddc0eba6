# The payments service has its own Secret, so it never gets Conduit's database or signing key.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: conduit-payments
spec:
  replicas: 2
  selector:
    matchLabels:
      app: conduit-payments
  template:
    metadata:
      labels:
        app: conduit-payments
    spec:
      securityContext:
        runAsNonRoot: true
      containers:
        - name: payments
          image: conduit:0.1.0
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: ROLE
              value: payments
            - name: SHUTDOWN_GRACE_SECONDS
              value: "20"
            - name: SHUTDOWN_DELAY_MS
              value: "5000"
            - name: PROVIDER_URL
              value: http://payment-provider
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: conduit-payments
                  key: database-url
            - name: SERVICE_TOKEN
              valueFrom:
                secretKeyRef:
                  name: conduit-payments
                  key: service-token
            - name: PROVIDER_WEBHOOK_SECRET
              valueFrom:
                secretKeyRef:
                  name: conduit-payments
                  key: webhook-secret
            - name: AMQP_URL
              valueFrom:
                secretKeyRef:
                  name: conduit-broker
                  key: url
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
              cpu: 50m
              memory: 128Mi
            limits:
              memory: 256Mi
---
# Only /webhooks/provider should be reachable from outside the cluster.
apiVersion: v1
kind: Service
metadata:
  name: conduit-payments
spec:
  selector:
    app: conduit-payments
  ports:
    - port: 80
      targetPort: http
