# Adds calls with sound, camera and screen. Open port 7881 for UDP and TCP, and name this file after the one that you use:
#
#   echo COMPOSE_PATH_SEPARATOR=: >> .env      # on Windows, Compose would otherwise expect a semicolon
#   echo COMPOSE_FILE=docker-compose.https.yml:docker-compose.calls.yml >> .env
#   docker compose up --build -d --wait
#
# From then on, leave out `-f`, which would replace that list. docs/optional-services.md#calls has the details. Settings in .env:
#
#   PAPO_CALL_ADDRESS     the IP address or name to which browsers send sound and video; by default PAPO_DOMAIN, or else 127.0.0.1
#   PAPO_CALL_PORT        the port for that
#   PAPO_CALL_LISTEN      the address of this machine on which that port is published
#   PAPO_LIVEKIT_IMAGE    LiveKit's image. A change interrupts running calls, so set it to choose the moment yourself
#
# `docker compose logs call-config` shows the address that browsers get. If the address behind a name changes, run
# `docker compose up -d --force-recreate livekit`. While the name cannot be looked up, the earlier address stays.
#
# When a gateway returns, a browser on the Docker host itself may hear up to three seconds of silence.

x-call-container: &container
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

x-call-files: &with-files
  volumes: ["calls:/calls:ro"]
  depends_on:
    call-config: { condition: service_completed_successfully }

x-call-media: &media
  PAPO_CALL_ADDRESS: ${PAPO_CALL_ADDRESS:-${PAPO_DOMAIN:-127.0.0.1}}
  PAPO_CALL_PORT: ${PAPO_CALL_PORT:-7881}

x-call-api: &api
  PAPO_LIVEKIT_URL: http://livekit:7880
  PAPO_LIVEKIT_SECRET_FILE: /calls/secret

services:
  # Makes the secret once, and LiveKit's configuration at each start.
  call-config:
    <<: *container
    image: ${PAPO_IMAGE:-papo}
    pull_policy: never
    command: [papo, call-config, /calls, "--api=0.0.0.0:7880"]
    environment: *media
    volumes: ["calls:/calls"]
    # `keys` builds the image.
    depends_on:
      keys: { condition: service_completed_successfully }
    restart: "no"

  # Forwards sound and video. Never publish its port 7880: people who have lost access could return there.
  livekit:
    <<: [*container, *with-files]
    image: ${PAPO_LIVEKIT_IMAGE:-livekit/livekit-server:v1.14.1}
    command: [--config, /calls/livekit.yaml]
    # The owner of the configuration.
    user: "10001:10001"
    # LiveKit ignores these. They make Compose restart it when they change.
    environment: *media
    # LiveKit tells browsers its own port, so the numbers inside and outside are equal.
    ports:
      - ${PAPO_CALL_LISTEN:-0.0.0.0}:${PAPO_CALL_PORT:-7881}:${PAPO_CALL_PORT:-7881}/udp
      - ${PAPO_CALL_LISTEN:-0.0.0.0}:${PAPO_CALL_PORT:-7881}:${PAPO_CALL_PORT:-7881}/tcp
    restart: unless-stopped
    # It stores nothing, and would wait until all calls are over.
    stop_grace_period: 1s
    deploy:
      resources:
        limits: { memory: 1G }

  servidor:
    <<: *with-files
    environment: *api

  gateway:
    <<: *with-files
    environment:
      <<: [*api, *media]

volumes:
  calls:
