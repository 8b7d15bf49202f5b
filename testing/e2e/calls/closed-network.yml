# Puts LiveKit into a network namespace without a route to the outside. Its published ports move there with it.

services:
  closed-network:
    extends: { file: docker-compose.calls.yml, service: livekit }
    image: papo-e2e-closed-network
    # LiveKit may only answer. Otherwise it would reach the browsers of this machine over the bridge, past its published port.
    command:
      - sh
      - -ec
      - |
        nft 'add table inet closed; add chain inet closed output { type filter hook output priority 0; }'
        nft add rule inet closed output oifname != lo ct state new drop
        ip route del default
        exec sleep infinity
    user: root
    cap_add: [NET_ADMIN]
    networks:
      default:
        aliases: [livekit]
    # Only the names of containers resolve.
    dns: [127.0.0.1]
    healthcheck:
      test: [CMD-SHELL, "! ip route | grep default"]
      interval: 5s
      start_period: 2m

  livekit:
    network_mode: service:closed-network
    ports: !reset []
    depends_on:
      closed-network: { condition: service_healthy }
