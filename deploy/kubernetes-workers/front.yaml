apiVersion: apps/v1
kind: Deployment
metadata:
  name: diminuendo
spec:
  replicas: 2
  template:
    spec:
      containers:
        - name: gateway
          env:
            - { name: GATEWAY_ROLE, value: front }
          resources:
            requests: { memory: 512Mi }
            limits: { memory: 2Gi }
