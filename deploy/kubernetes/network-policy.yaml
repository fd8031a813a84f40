# Agents run in the pods of the gateways, so these rules bind them, too. They need a network plugin that enforces policies.
# Add a rule for a load balancer that connects to pods directly, and for each service at a private or link-local address.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: diminuendo
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: diminuendo }
  policyTypes: [Ingress, Egress]
  ingress:
    # Give this label to the namespaces of your ingress controller and your monitoring.
    - ports: [{ port: 8080 }]
      from:
        - namespaceSelector:
            matchLabels: { diminuendo-client: "true" }
    # Only gateways reach the peer port. It is not encrypted, and whoever has PEER_KEY can act there as any user.
    - ports: [{ port: 8081 }]
      from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: diminuendo }
  egress:
    - ports: [{ port: 8081 }]
      to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: diminuendo }
    # DNS. If your nodes have a cache, add its address.
    - ports: [{ port: 53, protocol: UDP }, { port: 53 }]
      to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
    # PostgreSQL and PgBouncer. Replace the range by theirs, or by a selector of their pods.
    - ports: [{ port: 5432 }, { port: 6432 }]
      to:
        - ipBlock: { cidr: 192.0.2.16/28 }
    # SSH, HTTP, HTTPS and email at public addresses. That excludes private networks, and the metadata service of a cloud.
    - ports: [{ port: 22 }, { port: 80 }, { port: 443 }, { port: 465 }, { port: 587 }]
      to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock: { cidr: "2000::/3" }
