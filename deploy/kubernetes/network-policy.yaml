# Only gateways reach the peer port. It is not encrypted, and whoever has PEER_KEY can act there as any user.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: diminuendo
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: diminuendo }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: http }]
    - ports: [{ port: peer }]
      from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: diminuendo }
