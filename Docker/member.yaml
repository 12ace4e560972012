# One member's machine: an authority that speaks only to peers, and an observer beside it that serves
# the portal, the pages and the APIs. The manual's page Containers says how to create the two nodes.
#
#     DREC_NODE_PORTAL_ADDRESS=https://portal.south.example docker compose -f Docker/member.yaml up --detach
name: drec-member

x-node: &node
  image: drec
  pull_policy: never
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A core dump would hold keys.
  ulimits: {core: 0}
  # Docker's default driver never rotates its files, and would fill the disk.
  logging: {driver: local}
  restart: unless-stopped
  stop_grace_period: 30s

x-metrics: &metrics
  DREC_NODE_METRICS_HOST: 0.0.0.0
  DREC_NODE_METRICS_PORT: "8083"

services:
  authority:
    <<: *node
    environment:
      <<: *metrics
      # Not even the observer's container reaches these two ports.
      DREC_NODE_PUBLIC_HOST: 127.0.0.1
      DREC_NODE_MEMBER_HOST: 127.0.0.1
      # Its container has ports of its own, and the health check asks the usual one.
      DREC_NODE_PUBLIC_PORT: "8080"
      DREC_NODE_MEMBER_PORT: "8081"
    volumes: ["/srv/drec:/var/lib/drec", "/backup/.erasures:/backup/.erasures"]
    ports: ["7600:7600", "127.0.0.1:8093:8083"]

  observer:
    <<: *node
    environment:
      <<: *metrics
      DREC_NODE_PORTAL_ADDRESS: ${DREC_NODE_PORTAL_ADDRESS:?the HTTPS address of your portal}
      DREC_NODE_PORTAL_HOST: 0.0.0.0
      DREC_NODE_PORTAL_PORT: "8082"
      # Only this machine reaches the ports below. Its proxy appears with an address that Docker chooses.
      DREC_NODE_LIMITS_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      DREC_NODE_LIMITS_CLIENT_HEADER: X-Forwarded-For
    volumes: ["/srv/drec-observer:/var/lib/drec", "/backup-observer/.erasures:/backup-observer/.erasures"]
    # None has TLS: put a proxy in front of the first three. The last has the metrics, for Prometheus.
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8081", "127.0.0.1:8082:8082", "127.0.0.1:8083:8083"]
