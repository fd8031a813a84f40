# Three nodes of Concordance with TLS, on one machine. concordance/operations.md explains how to run them.
name: concordance

x-node: &node
  image: ${IMAGE:-diminuendo}
  # The image is in no public registry, so one of this name there is not ours.
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits: { core: 0 }
  mem_limit: ${NODE_MEMORY:-1g}
  # The keys, from create-secrets.sh.
  env_file: [.env]
  environment:
    CONCORDANCE_LISTEN: 0.0.0.0:4100
    CONCORDANCE_DATA_DIR: /data
    CONCORDANCE_TLS_CERT: /tls/tls.crt
    CONCORDANCE_TLS_KEY: /tls/tls.key
    CONCORDANCE_TLS_CA: /tls/ca.crt
  healthcheck:
    test:
      - CMD
      - env
      - NODE_EXTRA_CA_CERTS=/tls/ca.crt
      - node
      - -e
      - 'fetch("https://127.0.0.1:4100/api/v1/ready").then(({ ok }) => process.exit(ok ? 0 : 1))'
    interval: 5s
    start_period: 60s

# The TLS files are mounted as a folder, because a mounted file does not follow its replacement.
services:
  node-1:
    <<: *node
    # FIRST_START=--bootstrap creates the cluster. Without it, a node that has lost its volume never creates a second one.
    command: [diminuendo, concordance, "--advertise=node-1:4100", "${FIRST_START:---join=node-2:4100}"]
    ports: ["127.0.0.1:4101:4100"]
    volumes: ["node-1:/data", "./secrets/tls:/tls:ro"]
  node-2:
    <<: *node
    command: [diminuendo, concordance, "--advertise=node-2:4100", "--join=node-1:4100"]
    ports: ["127.0.0.1:4102:4100"]
    volumes: ["node-2:/data", "./secrets/tls:/tls:ro"]
  node-3:
    <<: *node
    command: [diminuendo, concordance, "--advertise=node-3:4100", "--join=node-1:4100"]
    ports: ["127.0.0.1:4103:4100"]
    volumes: ["node-3:/data", "./secrets/tls:/tls:ro"]

volumes:
  node-1:
  node-2:
  node-3:
