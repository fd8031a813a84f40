# Fronts and workers on a PostgreSQL and a bucket that you provide. No volume is shared. The settings of ../kubernetes apply to both.
# docs/operate/cluster.md explains how to run them.
# Fronts meet the Pod Security level `restricted`, and workers need `privileged`. Both have the label diminuendo-peer=true, for your own
# policies. worker/deployment.yaml sets the size of a worker. A pod is drained before it stops, and evictions take one front and one worker
# at a time. Kubernetes may report FailedPreStopHook, because the gateway exits while that hook waits for it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [../kubernetes, worker, network-policy.yaml, previews.yaml]

patches:
  - path: gateways.yaml
    target: { kind: Deployment }
  # Kustomize also finds workers by their name without its suffix, but only their deployments have this label.
  - path: front.yaml
    target: { kind: Deployment, labelSelector: "!app.kubernetes.io/name" }
  - patch: "{ $patch: delete, apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: any } }"
    target: { kind: PersistentVolumeClaim, name: diminuendo-files.* }
