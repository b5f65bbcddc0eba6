apiVersion: apps/v1
kind: Deployment
metadata:
  name: conduit
spec:
  # The database is one SQLite file, so two pods must never run at the same time.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: conduit
  template:
    metadata:
      labels:
        app: conduit
    spec:
      # Longer than SHUTDOWN_GRACE_SECONDS, so the service has time to drain.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001 # Makes the volume writable for the service.
      containers:
        - name: conduit
          image: conduit:1.0.0
          ports:
            - name: http
              containerPort: 8080
          # The Dockerfile sets HOST, PORT and DATA_DIR.
          env:
            - name: SHUTDOWN_GRACE_SECONDS
              value: "20"
            # The Secret is created separately, so it stays out of Git.
            - name: TOKEN_SECRET
              valueFrom:
                secretKeyRef:
                  name: conduit
                  key: token-secret
          readinessProbe:
            httpGet:
              path: /health
              port: http
          livenessProbe:
            httpGet:
              path: /health
              port: http
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: conduit-data
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: conduit-data
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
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
