# Three nodes of Concordance with TLS. concordance/operations.md explains how to run them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [stateful-set.yaml, service.yaml, disruption-budget.yaml, network-policy.yaml]

images:
  # Replace newName by the image that you have pushed, and add its newTag. The image is in no public registry.
  - name: diminuendo
    newName: registry.invalid/diminuendo
