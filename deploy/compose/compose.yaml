# Three gateways, PostgreSQL with a synchronous standby, and a proxy, on one machine. docs/operate/cluster.md explains how to run it.
# By itself it has a shared volume, which workers.yaml replaces by workers and a bucket.
# Further variables of the gateways go into gateway.env, where those that these two files set have no effect. .env can set:
# - IMAGE: your own image, built FROM ours, with the programs of your agents. Compose never pulls it, so run `docker pull` first.
# - GATEWAY_MEMORY, FRONT_MEMORY, DATABASE_MEMORY, BUCKET_MEMORY, PROXY_MEMORY: memory limits. The first includes the agents.
# - OBJECTS_URL: another bucket, before the first start. SeaweedFS keeps one copy here.
# - SANDBOX: `auto` lets workers start where no sandbox is possible. With `off`, agents can read the secrets of the cluster.
# - SUBNET: the first three numbers of the network `gateways`. Change it if Docker reports an overlap.
# - BLOCK_OUTGOING: `true` removes the route out of that network. Compose cannot filter by destination, so attach a forward proxy to the
#   network, and name it in HTTPS_PROXY. With any proxy, add `bucket` to NO_PROXY.
# To scale up, add a worker and its volume to workers.yaml. A gateway that serves clients also goes into this file and haproxy.cfg.
name: diminuendo

x-gateway: &gateway
  image: ${IMAGE:-diminuendo}
  # The image is in no public registry, so one of this name there is not ours.
  pull_policy: never
  restart: unless-stopped
  # Stopping or replacing a container drains its gateway. The period is longer than DRAIN_TIME and the shutdown.
  stop_signal: SIGQUIT
  stop_grace_period: 11m
  cap_drop: [ALL]
  security_opt:
    - no-new-privileges:true
    # For the sandboxes of sessions. Docker's defaults deny namespaces, mounts and a new /proc.
    - seccomp=../seccomp.json
    - apparmor=unconfined
    - systempaths=unconfined
  ulimits: { core: 0 }
  # For the gateway and all its agents.
  mem_limit: ${GATEWAY_MEMORY:-8g}
  # Further variables, for example the key of a model.
  env_file: [{ path: gateway.env, required: false }]
  volumes: ["files:/files"]
  depends_on:
    proxy: { condition: service_started }

x-gateway-environment: &gateway-environment
  DATABASE_URL: postgres://diminuendo:${DATABASE_PASSWORD:?Run ./create-env.sh first.}@proxy:5432/diminuendo
  FILES_DIR: /files
  PEER_KEY: ${PEER_KEY:?Run ./create-env.sh first.}
  PEER_PORT: "8081"
  ENCRYPTION_KEYS: ${ENCRYPTION_KEYS:?Run ./create-env.sh first.}
  PUBLIC_URL: ${PUBLIC_URL:-http://localhost:8080}
  # Only the proxy, which replaces the forwarding headers of clients.
  TRUSTED_PROXIES: ${SUBNET:-172.29.83}.2

x-database: &database
  image: postgres:17-bookworm
  restart: unless-stopped
  user: postgres
  entrypoint: [sh, /postgres.sh]
  mem_limit: ${DATABASE_MEMORY:-2g}
  shm_size: 256m
  networks: [database]
  healthcheck:
    test: [CMD, pg_isready]
    interval: 2s
    start_period: 60s

x-database-environment: &database-environment
  PGPASSWORD: ${POSTGRES_PASSWORD:?Run ./create-env.sh first.}
  DATABASE_PASSWORD: ${DATABASE_PASSWORD:?Run ./create-env.sh first.}

services:
  gateway-1:
    <<: *gateway
    hostname: gateway-1
    environment: { <<: *gateway-environment, PEER_HOST: peer-1, PEER_URL: "http://peer-1:8081" }
    networks: { gateways: {}, peers: { aliases: [peer-1] } }
  gateway-2:
    <<: *gateway
    hostname: gateway-2
    environment: { <<: *gateway-environment, PEER_HOST: peer-2, PEER_URL: "http://peer-2:8081" }
    networks: { gateways: {}, peers: { aliases: [peer-2] } }
  gateway-3:
    <<: *gateway
    hostname: gateway-3
    environment: { <<: *gateway-environment, PEER_HOST: peer-3, PEER_URL: "http://peer-3:8081" }
    networks: { gateways: {}, peers: { aliases: [peer-3] } }

  db-1:
    <<: *database
    environment: { <<: *database-environment, OTHER: db-2, IS_FIRST: "true" }
    volumes: ["db-1:/var/lib/postgresql/data", "./postgres.sh:/postgres.sh:ro"]
  db-2:
    <<: *database
    environment: { <<: *database-environment, OTHER: db-1 }
    volumes: ["db-2:/var/lib/postgresql/data", "./postgres.sh:/postgres.sh:ro"]

  proxy:
    image: haproxy:3.0-alpine
    restart: unless-stopped
    mem_limit: ${PROXY_MEMORY:-1g}
    networks:
      clients: {}
      gateways: { ipv4_address: "${SUBNET:-172.29.83}.2" }
      database: {}
    ports: ["${LISTEN:-127.0.0.1:8080}:8080"]
    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    depends_on:
      db-1: { condition: service_healthy }
      db-2: { condition: service_healthy }

networks:
  # For the published port.
  clients:
  gateways:
    # If true, gateways and agents reach only the containers on their networks, such as your HTTPS_PROXY.
    internal: ${BLOCK_OUTGOING:-false}
    ipam:
      # Docker assigns only the upper half, so no other container gets the address of the proxy.
      config:
        - subnet: ${SUBNET:-172.29.83}.0/24
          ip_range: ${SUBNET:-172.29.83}.128/25
  # The peer port listens only here. It is not encrypted, and whoever has PEER_KEY can act there as any user.
  peers:
    internal: true
  database:
    internal: true

volumes:
  files:
  db-1:
  db-2:
