# Stands in for LiveKit's image, with the server that scripts/livekit-server builds.
FROM debian:bookworm-slim AS livekit
COPY livekit-server /
ENTRYPOINT ["/livekit-server"]

FROM debian:bookworm-slim AS closed-network
RUN apt-get update \
    && apt-get install --yes --no-install-recommends iproute2 nftables \
    && rm -rf /var/lib/apt/lists/*
