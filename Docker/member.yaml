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
  restart: unless-stopped
  stop_grace_period: 30s

services:
  authority:
    <<: *node
    environment:
      # Not even the observer's container reaches these two ports.
      DREC_NODE_PUBLIC_HOST: 127.0.0.1
      DREC_NODE_MEMBER_HOST: 127.0.0.1
      # Its container has ports of its own, and the health check asks the usual one.
      DREC_NODE_PUBLIC_PORT: "8080"
      DREC_NODE_MEMBER_PORT: "8081"
    volumes: ["/srv/drec:/var/lib/drec"]
    ports: ["7600:7600"]

  observer:
    <<: *node
    environment:
      DREC_NODE_PORTAL_ADDRESS: ${DREC_NODE_PORTAL_ADDRESS:?the HTTPS address of your portal}
      DREC_NODE_PORTAL_HOST: 0.0.0.0
      DREC_NODE_PORTAL_PORT: "8082"
    volumes: ["/srv/drec-observer:/var/lib/drec"]
    # None has TLS: put a proxy in front of them.
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8081", "127.0.0.1:8082:8082"]
