apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
    component: web
  ports:
    - port: 80
      targetPort: http
