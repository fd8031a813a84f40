# Makes the gateways of compose.yaml fronts, and adds three workers and a bucket. No volume is shared. COMPOSE_FILE in .env selects it.

x-bucket-environment: &bucket-environment
  FILES_DIR: ""
  OBJECTS_URL: ${OBJECTS_URL:?Run ./create-env.sh --workers first.}

x-front: &front
  environment: { <<: *bucket-environment, GATEWAY_ROLE: front }
  mem_limit: ${FRONT_MEMORY:-2g}
  networks: { bucket: {} }
  depends_on:
    bucket: { condition: service_healthy }

x-worker: &worker
  extends: { file: compose.yaml, service: gateway-1 }
  depends_on:
    bucket: { condition: service_healthy }

x-worker-environment: &worker-environment
  <<: *bucket-environment
  GATEWAY_ROLE: worker
  # A worker that cannot start sandboxes must not get sessions, whose programs it would reject.
  SANDBOX: ${SANDBOX:-required}

services:
  # Fronts start no sandboxes, so Docker's own profiles apply.
  gateway-1:
    <<: *front
    volumes: !reset []
    security_opt: !override [no-new-privileges:true]
  gateway-2:
    <<: *front
    volumes: !reset []
    security_opt: !override [no-new-privileges:true]
  gateway-3:
    <<: *front
    volumes: !reset []
    security_opt: !override [no-new-privileges:true]

  worker-1:
    <<: *worker
    hostname: worker-1
    environment: { <<: *worker-environment, PEER_HOST: worker-peer-1, PEER_URL: "http://worker-peer-1:8081" }
    networks: !override { gateways: {}, bucket: {}, peers: { aliases: [worker-peer-1] } }
    volumes: !override ["worker-1:/data"]
  worker-2:
    <<: *worker
    hostname: worker-2
    environment: { <<: *worker-environment, PEER_HOST: worker-peer-2, PEER_URL: "http://worker-peer-2:8081" }
    networks: !override { gateways: {}, bucket: {}, peers: { aliases: [worker-peer-2] } }
    volumes: !override ["worker-2:/data"]
  worker-3:
    <<: *worker
    hostname: worker-3
    environment: { <<: *worker-environment, PEER_HOST: worker-peer-3, PEER_URL: "http://worker-peer-3:8081" }
    networks: !override { gateways: {}, bucket: {}, peers: { aliases: [worker-peer-3] } }
    volumes: !override ["worker-3:/data"]

  # Each gateway opens up to 20 connections.
  db-1: &database
    command: [-c, max_connections=200]
  db-2: *database

  bucket:
    image: chrislusf/seaweedfs:4.18
    restart: unless-stopped
    init: true
    entrypoint: [sh, /bucket.sh]
    working_dir: /data
    stop_grace_period: 1m
    mem_limit: ${BUCKET_MEMORY:-2g}
    environment:
      AWS_ACCESS_KEY_ID: diminuendo
      AWS_SECRET_ACCESS_KEY: ${BUCKET_SECRET:?Run ./create-env.sh --workers first.}
    networks: [bucket]
    volumes: ["bucket:/data", "./bucket.sh:/bucket.sh:ro"]
    healthcheck:
      test: [CMD, sh, /bucket.sh, check]
      interval: 2s
      start_period: 60s

networks:
  bucket:
    internal: true

volumes:
  bucket:
  worker-1:
  worker-2:
  worker-3:
