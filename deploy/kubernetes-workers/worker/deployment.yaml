apiVersion: apps/v1
kind: Deployment
metadata:
  name: diminuendo
spec:
  # The autoscaler sets the number. One in this file would remove workers at each apply.
  replicas: null
  template:
    spec:
      containers:
        - name: gateway
          env:
            - { name: GATEWAY_ROLE, value: worker }
          resources:
            # The number of slots follows from the memory limit, so reserve all of it. Workspaces, mirrors and caches are on the node's disk.
            requests: { cpu: "2", memory: 8Gi, ephemeral-storage: 50Gi }
            limits: { memory: 8Gi }
