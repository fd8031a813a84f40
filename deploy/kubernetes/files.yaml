# FILES_DIR: workspaces, file versions and uploads. Add the storageClassName of a file system that all nodes can mount, such as NFS.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: diminuendo-files
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 100Gi }
