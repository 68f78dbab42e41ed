# One Watchfire node. Run it on one host in each region; .env holds what differs (see env.example).
name: watchfire

services:
  watchfire:
    image: ${WATCHFIRE_IMAGE:-watchfire:0.9.0}
    pull_policy: ${WATCHFIRE_PULL_POLICY:-never}
    network_mode: host # the plain HTTP console listens on loopback, which a published port cannot reach
    command: [serve, "--listen=[::]:7411", "--http-listen=127.0.0.1:8411"]
    environment:
      WATCHFIRED_DIR: /var/lib/watchfire
      WATCHFIRED_NAME: ${WATCHFIRED_NAME:-}
      WATCHFIRED_REGION: ${WATCHFIRED_REGION:-}
      WATCHFIRED_ADVERTISE: ${WATCHFIRED_ADVERTISE:-}
      WATCHFIRED_PEERS: ${WATCHFIRED_PEERS:-}
      WATCHFIRED_JOIN: # passed only if set: an empty token refuses to create a cluster
      WATCHFIRED_EXISTING: ${WATCHFIRED_EXISTING:-}
      WATCHFIRED_PUBLIC_URL: ${WATCHFIRED_PUBLIC_URL:-}
      WATCHFIRED_BEHIND_PROXY: ${WATCHFIRED_BEHIND_PROXY:-}
      WATCHFIRED_SET: ${WATCHFIRED_SET:-}
    volumes:
      - data:/var/lib/watchfire
    restart: unless-stopped
    stop_grace_period: 30s # a leader hands over before it exits
    logging: # Docker's default never rotates, and the log shares its disk with the data
      driver: json-file
      options: {max-size: 20m, max-file: "5"}
    init: true
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # No health check: proxies drop unhealthy containers, but a node without a quorum must keep receiving alerts.

volumes:
  data:
