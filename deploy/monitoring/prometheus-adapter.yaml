# Values for the Helm chart of prometheus-adapter: the metrics of deploy/kubernetes-workers/worker/autoscaler.yaml.
# Prometheus has to scrape each front and each worker, and add the label "namespace".
rules:
  external:
    # Each gateway reports the number of the whole cluster. More workers without labels would not help a turn that needs some.
    - seriesQuery: diminuendo_cluster_waiting_turns{namespace!=""}
      resources:
        overrides: { namespace: { resource: namespace } }
      name: { as: diminuendo_cluster_waiting_turns }
      metricsQuery: max(<<.Series>>{labels="",<<.LabelMatchers>>})
    - seriesQuery: diminuendo_running_turns{namespace!=""}
      resources:
        overrides: { namespace: { resource: namespace } }
      name: { as: diminuendo_cluster_busy }
      metricsQuery: clamp_max(sum(<<.Series>>{<<.LabelMatchers>>}), 1)
