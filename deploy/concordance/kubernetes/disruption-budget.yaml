apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: concordance
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: concordance }
