apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: diminuendo
spec:
  maxUnavailable: 1
  # While the database is away no gateway is ready, and nodes can still be drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: diminuendo }
