# A production network of four authorities and an observer on one machine. With DREC_PURPOSE=trial
# in the environment of the first start, it is a trial network.
#
#     docker compose -f Docker/compose.yaml up --build
#
# Each node is a member with a volume and keys of its own. The first start founds the network as
# members do who share no secret: each asks with its request, node-0 is the initiative and composes
# the founding document, each checks it. Only requests, document and addresses are in the volume
# that all can see. For members on machines of their own see the manual's page Install.
#
# Pages and queries of node-0 are on port 8080 of this machine, the observer's on 8090, and with
# DREC_PUBLISH=0.0.0.0 in the environment on all its addresses. Member ports are for this machine
# alone. None has TLS: put a proxy that has in front of them before others may use them. Metrics
# are on each container's port 9464, which only this file's network reaches.
#
# The initiative's key, to register members with, is in node-0's volume:
#
#     docker compose -f Docker/compose.yaml cp node-0:/var/lib/drec/member/keys/account.key a1.key
name: drec

x-node: &node
  # Made here, by node-0 for all, and not looked for elsewhere.
  image: drec
  pull_policy: never
  entrypoint: [drec-member]
  command: []
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A core dump would hold keys.
  ulimits: {core: 0}
  # Docker's default driver never rotates its files, and would fill the disk.
  logging: {driver: local}
  # Also after the machine was started anew, until it is stopped by hand.
  restart: unless-stopped
  stop_grace_period: 30s

x-metrics: &metrics
  DREC_NODE_METRICS_HOST: 0.0.0.0
  DREC_NODE_METRICS_PORT: "9464"

services:
  node-0:
    <<: *node
    build:
      context: ..
      dockerfile: Docker/Dockerfile
    environment:
      <<: *metrics
      DREC_MEMBER_NAME: member-0
      DREC_MEMBER_ADDRESS: node-0:7600
      DREC_MEMBER_COUNT: "4"
      DREC_PURPOSE: ${DREC_PURPOSE:-production}
    volumes: ["node-0:/var/lib/drec", "found:/var/lib/found"]
    ports: ["${DREC_PUBLISH:-127.0.0.1}:8080:8080", "127.0.0.1:8081:8081"]

  node-1:
    <<: *node
    environment:
      <<: *metrics
      DREC_MEMBER_NAME: member-1
      DREC_MEMBER_ADDRESS: node-1:7600
    volumes: ["node-1:/var/lib/drec", "found:/var/lib/found"]
    ports: ["127.0.0.1:8082:8080", "127.0.0.1:8083:8081"]

  node-2:
    <<: *node
    environment:
      <<: *metrics
      DREC_MEMBER_NAME: member-2
      DREC_MEMBER_ADDRESS: node-2:7600
    volumes: ["node-2:/var/lib/drec", "found:/var/lib/found"]
    ports: ["127.0.0.1:8084:8080", "127.0.0.1:8085:8081"]

  node-3:
    <<: *node
    environment:
      <<: *metrics
      DREC_MEMBER_NAME: member-3
      DREC_MEMBER_ADDRESS: node-3:7600
    volumes: ["node-3:/var/lib/drec", "found:/var/lib/found"]
    ports: ["127.0.0.1:8086:8080", "127.0.0.1:8087:8081"]

  observer:
    <<: *node
    environment: *metrics
    volumes: ["observer:/var/lib/drec", "found:/var/lib/found"]
    ports: ["${DREC_PUBLISH:-127.0.0.1}:8090:8080"]

volumes:
  found:
  node-0:
  node-1:
  node-2:
  node-3:
  observer:
