apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: concordance
spec:
  serviceName: concordance
  replicas: 3
  # After all pods have stopped, the first one cannot become ready alone.
  podManagementPolicy: Parallel
  # Time for a restarted node to catch up before the next one stops.
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: concordance }
  template:
    metadata:
      labels: { app.kubernetes.io/name: concordance }
    spec:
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
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app.kubernetes.io/name: concordance }
      containers:
        - name: node
          image: diminuendo
          args:
            - sh
            - -c
            - |
              case $POD in
                *-0) exec diminuendo concordance "${FIRST_START:---join=concordance-1.$(DOMAIN):4100}" ;;
                *) exec diminuendo concordance --join=concordance-0.$(DOMAIN):4100 ;;
              esac
          ports: [{ name: https, containerPort: 4100 }]
          envFrom:
            # CONCORDANCE_API_KEY, and any other keys.
            - secretRef: { name: concordance }
            # FIRST_START=--bootstrap creates the cluster. Without it, a node that has lost its volume never creates a second one.
            - configMapRef: { name: concordance-first-start, optional: true }
          env:
            - name: POD
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - name: NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - { name: DOMAIN, value: "concordance.$(NAMESPACE).svc" }
            - { name: CONCORDANCE_ADVERTISE, value: "$(POD).$(DOMAIN):4100" }
            # With IPv6: [::]:4100.
            - { name: CONCORDANCE_LISTEN, value: "0.0.0.0:4100" }
            - { name: CONCORDANCE_DATA_DIR, value: /data/node }
            - { name: CONCORDANCE_TLS_CERT, value: /tls/tls.crt }
            - { name: CONCORDANCE_TLS_KEY, value: /tls/tls.key }
            - { name: CONCORDANCE_TLS_CA, value: /tls/ca.crt }
          startupProbe:
            httpGet: { path: /api/v1/health, port: https, scheme: HTTPS }
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /api/v1/health, port: https, scheme: HTTPS }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /api/v1/ready, port: https, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            # All entries are in memory.
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            # A folder, because a file that is mounted with subPath does not follow its secret.
            - { name: tls, mountPath: /tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
        - name: tls
          secret: { secretName: concordance-tls }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 4Gi }
