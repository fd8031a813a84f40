# Gateways on a PostgreSQL that you provide. docs/operate/cluster.md explains how to run them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [deployment.yaml, service.yaml, files.yaml, disruption-budget.yaml, network-policy.yaml]

images:
  # Add newName and newTag of the image that you have pushed.
  - name: diminuendo

configMapGenerator:
  - name: diminuendo
    literals:
      - PUBLIC_URL=https://agents.example.com
      # Replace it by the narrowest range that has the addresses of your ingress controller.
      - TRUSTED_PROXIES=192.0.2.0/28
