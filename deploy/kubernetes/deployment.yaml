apiVersion: apps/v1
kind: Deployment
metadata:
  name: diminuendo
spec:
  replicas: 3
  selector:
    matchLabels: { app.kubernetes.io/name: diminuendo }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: diminuendo }
    spec:
      # Longer than DRAIN_TIME and the shutdown.
      terminationGracePeriodSeconds: 660
      # Agents run in this pod.
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: diminuendo }
      containers:
        - name: gateway
          image: diminuendo
          ports:
            - { name: http, containerPort: 8080 }
            - { name: peer, containerPort: 8081 }
          envFrom:
            - configMapRef: { name: diminuendo }
            # DATABASE_URL, DATABASE_PASSWORD_FILE, PEER_KEY and ENCRYPTION_KEYS.
            - secretRef: { name: diminuendo }
          env:
            - { name: FILES_DIR, value: /files }
            - name: POD_IP
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
            - { name: PEER_PORT, value: "8081" }
            # With IPv6: http://[$(POD_IP)]:8081, and HOST=::.
            - { name: PEER_URL, value: "http://$(POD_IP):8081" }
          # Does not depend on the database: a restart would not bring it back, and would end the running turns.
          livenessProbe:
            httpGet: { path: /health, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          startupProbe:
            httpGet: { path: /health, port: http }
            periodSeconds: 1
            # The first gateway of a version migrates the database before it listens.
            failureThreshold: 900
          # Notices a drain within DRAIN_DELAY.
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [diminuendo, drain]
          resources:
            # Add the memory of your agents: a coding agent takes some 300 MB.
            requests: { cpu: 500m, memory: 1Gi }
            # Beyond it, Kubernetes kills the gateway with all its agents. Keep it well above SANDBOX_MEMORY.
            limits: { memory: 8Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: files, mountPath: /files }
            # A folder, because a file that is mounted with subPath does not follow its secret.
            - { name: database, mountPath: /run/secrets/database, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            - { name: home, mountPath: /home/node }
      volumes:
        # Copies of what the database or the bucket has.
        - { name: data, emptyDir: {} }
        - { name: tmp, emptyDir: {} }
        - { name: home, emptyDir: {} }
        # For DATABASE_PASSWORD_FILE. Not needed if DATABASE_URL has the password.
        - name: database
          secret: { secretName: diminuendo-database, optional: true }
        - name: files
          persistentVolumeClaim: { claimName: diminuendo-files }
