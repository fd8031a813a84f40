# Gateways with a shared volume, on a PostgreSQL that you provide. Also the base of ../kubernetes-workers, which has no such volume.
# These pods cannot start sandboxes, so they run no programs of agents. Apply ../kubernetes-sandbox for those.
# docs/operate/cluster.md explains how to run them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [deployment.yaml, service.yaml, files.yaml, disruption-budget.yaml, network-policy.yaml]

images:
  # Replace newName by the image that you have pushed, and add its newTag. The image is in no public registry.
  - name: diminuendo
    newName: registry.invalid/diminuendo

configMapGenerator:
  - name: diminuendo
    literals:
      - PUBLIC_URL=https://agents.example.com
      # Replace it by the narrowest range that has the addresses of your ingress controller.
      - TRUSTED_PROXIES=192.0.2.0/28
