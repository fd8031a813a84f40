# Adds to the rules of ../kubernetes/network-policy.yaml, which fronts and workers each have.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: diminuendo-peers
spec:
  podSelector:
    matchLabels: { diminuendo-peer: "true" }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{ port: 8081 }]
      from:
        - podSelector:
            matchLabels: { diminuendo-peer: "true" }
  egress:
    - ports: [{ port: 8081 }]
      to:
        - podSelector:
            matchLabels: { diminuendo-peer: "true" }
    # The bucket, if its address is private. Replace the port and the range by its own.
    - ports: [{ port: 443 }]
      to:
        - ipBlock: { cidr: 192.0.2.32/28 }
