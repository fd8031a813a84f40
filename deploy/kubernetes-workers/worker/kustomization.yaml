# The workers, with their own disruption budget and network policy. Apply the folder above, not this one.
# For workers with labels, copy this folder, and add the copy to the resources of the folder above. Change its nameSuffix and its
# app.kubernetes.io/name, set WORKER_LABELS, and give its autoscaler a rule for those labels.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [../../kubernetes-sandbox, autoscaler.yaml]

nameSuffix: -worker

labels:
  - pairs: { app.kubernetes.io/name: diminuendo-worker }
    includeTemplates: true
    # includeSelectors would also change your selectors of other pods, such as those of PostgreSQL in the network policy.
    fields:
      - { path: spec/selector/matchLabels }
      - { path: spec/podSelector/matchLabels }
      - { path: spec/template/spec/topologySpreadConstraints/labelSelector/matchLabels }

patches:
  - path: deployment.yaml
  # Clients reach only the fronts.
  - patch: "{ $patch: delete, apiVersion: v1, kind: Service, metadata: { name: any } }"
    target: { kind: Service|Ingress }
