# Point your ingress at this service. It needs WebSockets, and no sticky sessions. Do not route /metrics, which needs no token.
apiVersion: v1
kind: Service
metadata:
  name: diminuendo
spec:
  selector: { app.kubernetes.io/name: diminuendo }
  ports:
    - { name: http, port: 80, targetPort: http }
