apiVersion: v1
kind: Service
metadata:
  name: concordance
spec:
  clusterIP: None
  # A node is ready only with a leader, and an election needs the names of the nodes.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: concordance }
  ports: [{ name: https, port: 4100 }]
