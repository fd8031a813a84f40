# The hosts below PREVIEW_DOMAIN. The controller has to pass WebSockets and the Host header. Add ingressClassName if none is the default.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: diminuendo-previews
spec:
  tls:
    # A wildcard certificate.
    - { hosts: ["*.previews.example"], secretName: diminuendo-previews }
  rules:
    - host: "*.previews.example"
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: diminuendo, port: { name: http } }
