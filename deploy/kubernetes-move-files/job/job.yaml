- { op: replace, path: /apiVersion, value: batch/v1 }
- { op: replace, path: /kind, value: Job }
- { op: remove, path: /spec/replicas }
- { op: remove, path: /spec/selector }
- { op: remove, path: /spec/strategy }
- { op: add, path: /spec/backoffLimit, value: 0 }
- { op: add, path: /spec/template/metadata/labels/diminuendo-peer, value: "true" }
- { op: add, path: /spec/template/spec/restartPolicy, value: Never }
- { op: add, path: /spec/template/spec/containers/0/args, value: [diminuendo, cluster, move-files] }
- op: add
  path: /spec/template/spec/containers/0/env/-
  value:
    name: OBJECTS_URL
    valueFrom:
      secretKeyRef: { name: diminuendo-bucket, key: url }
- { op: remove, path: /spec/template/spec/containers/0/ports }
- { op: remove, path: /spec/template/spec/containers/0/lifecycle }
- { op: remove, path: /spec/template/spec/containers/0/livenessProbe }
- { op: remove, path: /spec/template/spec/containers/0/readinessProbe }
- { op: remove, path: /spec/template/spec/containers/0/startupProbe }
