# For fronts and workers.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: any
spec:
  template:
    metadata:
      labels: { diminuendo-peer: "true" }
    spec:
      containers:
        - name: gateway
          env:
            - { name: FILES_DIR, $patch: delete }
            - name: OBJECTS_URL
              valueFrom:
                secretKeyRef: { name: diminuendo-bucket, key: url }
            # Replace it here and in previews.yaml. An empty value switches previews off.
            - { name: PREVIEW_DOMAIN, value: previews.example }
          volumeMounts:
            - { mountPath: /files, $patch: delete }
      volumes:
        - { name: files, $patch: delete }
