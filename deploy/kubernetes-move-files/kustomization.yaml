# The step from ../kubernetes to ../kubernetes-workers: no gateway runs, and a job copies the shared volume to the bucket.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [../kubernetes-workers, job]

patches:
  - patch: "- { op: add, path: /spec/replicas, value: 0 }"
    target: { group: apps, kind: Deployment }
