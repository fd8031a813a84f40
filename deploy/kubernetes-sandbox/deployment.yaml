apiVersion: apps/v1
kind: Deployment
metadata:
  name: diminuendo
spec:
  template:
    spec:
      # Kubernetes unmasks /proc only in a user namespace.
      hostUsers: false
      securityContext:
        # deploy/seccomp.json, in the folder seccomp of each node's kubelet.
        seccompProfile: { type: Localhost, localhostProfile: diminuendo.json }
        # The runtime's default profile denies mounts.
        appArmorProfile: { type: Unconfined }
      containers:
        - name: gateway
          env:
            # A node that lacks something must not get sessions, whose programs it would reject.
            - { name: SANDBOX, value: required }
          securityContext:
            # The kernel mounts a new /proc only where none of its paths is masked.
            procMount: Unmasked
