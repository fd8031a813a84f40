apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: concordance
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: concordance }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{ port: 4100 }]
      from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: concordance }
        # Give this label to the namespaces of your clients and your monitoring.
        - namespaceSelector:
            matchLabels: { concordance-client: "true" }
  egress:
    - ports: [{ port: 4100 }]
      to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: concordance }
    # DNS. If your nodes have a cache, add its address.
    - ports: [{ port: 53, protocol: UDP }, { port: 53 }]
      to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
