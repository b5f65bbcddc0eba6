# The same image as the API, in another role. It has no Service, because it gets no traffic.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: conduit-worker
spec:
  replicas: 1
  selector:
    matchLabels:
      app: conduit-worker
  template:
    metadata:
      labels:
        app: conduit-worker
    spec:
      securityContext:
        runAsNonRoot: true
      containers:
        - name: worker
          image: conduit:0.1.0
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: ROLE
              value: worker
            - name: NOTIFY_URL
              value: http://notifications/notifications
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
