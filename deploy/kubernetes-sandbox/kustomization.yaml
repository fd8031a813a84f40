# The gateways of ../kubernetes, with a sandbox for every session. docs/operate/sandbox.md lists what the nodes need.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [../kubernetes]

patches:
  - path: deployment.yaml
