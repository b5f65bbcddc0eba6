apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-settings
data:
  CURRENCY: EUR
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
      component: web
  template:
    metadata:
      # The pods of shop-admin also have `app: shop`, so a second label tells the two apart.
      labels:
        app: shop
        component: web
    spec:
      containers:
        - name: shop
          image: shop:1.0
          ports:
            - name: http
              containerPort: 8080
          envFrom:
            - configMapRef:
                name: shop-settings
          env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: postgres-shop
                  key: uri
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
