# deploy/monitoring/prometheus-adapter.yaml provides both metrics. Without them, it only keeps minReplicas.
# It also needs a Prometheus that scrapes all pods. It removes workers only after 15 minutes without a running turn in the whole cluster,
# which ends their terminals and previews. If your cluster is never idle, lower maxReplicas to shrink it.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: diminuendo
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: diminuendo }
  minReplicas: 3
  # Each worker needs connections to PostgreSQL: see docs/operate/database.md.
  maxReplicas: 10
  # Each metric asks for the present number of workers, times its value, divided by its target. The larger result counts.
  metrics:
    # Below 1, so that one waiting turn adds a worker.
    - type: External
      external:
        metric: { name: diminuendo_cluster_waiting_turns }
        target: { type: Value, value: 800m }
    # It is 1 while any turn runs, which keeps all workers: Kubernetes does not know which of them are idle.
    - type: External
      external:
        metric: { name: diminuendo_cluster_busy }
        target: { type: Value, value: "1" }
  behavior:
    scaleUp:
      policies: [{ type: Pods, value: 2, periodSeconds: 60 }]
    scaleDown:
      stabilizationWindowSeconds: 900
      policies: [{ type: Pods, value: 1, periodSeconds: 60 }]
