# The whole chat on the internet, with HTTPS. Registration needs an invitation. Point a domain at this machine, and run:
#
#   echo PAPO_DOMAIN=chat.example.org >> .env
#   echo COMPOSE_FILE=docker-compose.https.yml >> .env
#   docker compose up --build -d --wait
#   docker compose exec broker papo setup
#
# docs/install.md has the details. Name files of your own after this one, because it replaces the services of those before it.
#
# In .env, PAPO_ACME_URL names the ACME directory of another certificate authority, and PAPO_CADDY_IMAGE another image of Caddy.

include: [docker-compose.yml]

# Without `!override`, Compose would refuse `-f docker-compose.yml -f docker-compose.https.yml`, which names each service twice.
services: !override
  # Gets and renews the certificate, and passes requests to the gateway.
  caddy:
    image: ${PAPO_CADDY_IMAGE:-caddy:2}
    command:
      - sh
      - -ec
      - |
        if ! echo "$$DOMAIN" | grep -Eqix '([a-z0-9-]+\.)+[a-z][a-z0-9-]*'; then
          echo "PAPO_DOMAIN must be one name in ASCII, such as chat.example.org, without https://, a port or a path: $$DOMAIN" >&2; exit 78
        fi
        case $$PAGE_URL in
          '' | "https://$$DOMAIN" | "https://$$DOMAIN/") ;;
          *) echo "PAPO_PAGE_URL=$$PAGE_URL would make links that do not lead to PAPO_DOMAIN: remove it from .env" >&2; exit 78 ;;
        esac
        printenv CADDYFILE | caddy fmt - > /config/Caddyfile
        exec caddy run --config /config/Caddyfile --adapter caddyfile
    environment:
      DOMAIN: ${PAPO_DOMAIN:?add a line such as PAPO_DOMAIN=chat.example.org to the file .env}
      PAGE_URL: ${PAPO_PAGE_URL:-}
      ACME_URL: ${PAPO_ACME_URL:-https://acme-v02.api.letsencrypt.org/directory}
      XDG_CONFIG_HOME: /config
      XDG_DATA_HOME: /data
      CADDYFILE: |
        {
          admin off
          cert_issuer acme {
            dir {$$ACME_URL}
          }
          # Event streams never end by themselves.
          grace_period 2s
          # HTTP/3 would need a UDP port.
          servers {
            protocols h1 h2
          }
          # The address of a failed request may hold the token of a hook.
          log {
            format filter {
              wrap console
              fields {
                request delete
              }
            }
          }
        }

        {$$DOMAIN} {
          reverse_proxy gateway-behind-caddy:8080
          handle_errors {
            respond "The chat does not answer. Its operator should check that PAPO_DOMAIN is in .env, and read: docker compose logs gateway" 502
          }
        }
    # Only IPv4: Docker would give all visitors over IPv6 one address, and they would share its limit on logins.
    ports: ["0.0.0.0:80:80", "0.0.0.0:443:443"]
    volumes: ["certificates:/data"]
    # `up --wait` succeeds only once there is a certificate.
    healthcheck:
      test: [CMD-SHELL, 'find /data/caddy/certificates -iname "$$DOMAIN.crt" | grep -q .']
      interval: 5s
      timeout: 5s
      retries: 3
      start_period: 2m
    restart: unless-stopped
    read_only: true
    tmpfs: ["/config:size=1m"]
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    security_opt: ["no-new-privileges:true"]
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }
    stop_grace_period: 5s
    deploy:
      resources:
        limits: { memory: 1G }

volumes:
  certificates:
