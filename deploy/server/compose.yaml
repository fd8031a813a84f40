# One gateway behind Caddy, for a team. docs/start/first-deployment.md explains how to run it. ../compose has a cluster.
name: diminuendo-server

services:
  gateway:
    image: ${IMAGE:-diminuendo}
    # The image is in no public registry, so one of this name there is not ours.
    pull_policy: never
    restart: unless-stopped
    # Stopping or replacing the container drains the gateway. The period is longer than DRAIN_TIME and the shutdown.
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
    # PUBLIC_URL, and any further variables of the gateway.
    env_file: [.env]
    environment:
      SANDBOX: ${SANDBOX:-required}
      TRUSTED_PROXIES: ${SUBNET:-172.29.84}.2
    volumes: ["data:/data"]

  caddy:
    image: caddy:2
    restart: unless-stopped
    mem_limit: ${PROXY_MEMORY:-1g}
    environment:
      PUBLIC_URL: ${PUBLIC_URL:?Write PUBLIC_URL to the file .env first.}
      GATEWAY_ADDRESS: gateway:8080
    networks:
      default: { ipv4_address: "${SUBNET:-172.29.84}.2" }
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes: ["../Caddyfile:/etc/caddy/Caddyfile:ro", "certificates:/data"]

networks:
  default:
    ipam:
      # Docker assigns only the upper half, so no other container gets the address of the proxy.
      config:
        - subnet: ${SUBNET:-172.29.84}.0/24
          ip_range: ${SUBNET:-172.29.84}.128/25

volumes:
  data:
  certificates:
