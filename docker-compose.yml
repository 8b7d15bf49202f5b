# The whole chat in containers. Only the web page is published on the host:
#
#   docker compose up --build -d --wait           # the chat, a client to attach to, and the page: http://127.0.0.1:8080
#   docker compose exec broker papo setup         # the link that sets up a new chat, and makes you its administrator
#   docker compose attach cliente                 # the client that is already running; Ctrl-P Ctrl-Q leaves it there
#   docker compose run --rm cliente               # another one
#   echo PAPO_BROKERS=2 >> .env && docker compose up -d      # .env keeps settings; --scale lasts only until the next `up` or `run`
#   docker compose logs -f servidor referencia
#   docker compose exec broker papo status
#   echo COMPOSE_PROFILES=archive >> .env         # protect it with an archive; docs/backups.md has the other settings
#   docker compose down -v                        # -v: and forget everything that was said
#
# docker-compose.https.yml serves the page to the internet at PAPO_DOMAIN. That setting takes effect in this file, so that a later command
# without `-f` keeps registration closed.
#
# docker-compose.calls.yml adds calls with sound, camera and screen.
#
# docker-compose.host.yml publishes the ports of the wire protocol, for clients that run on the host.
#
# The folder's name is the chat's name, unless COMPOSE_PROJECT_NAME in .env gives another.
#
# Settings go into .env. Only those that this file names as ${NAME} reach the containers, and an empty one means the default.
# `docker compose exec broker papo servidor --help` and `… papo gateway --help` explain those that have no comment here.
# For another variable, or to mount a file that a setting names, write a docker-compose.override.yml.
#
# It needs the buildx plugin, and Docker 28 or newer: older versions let machines on the same network segment reach ports on 127.0.0.1.

x-container: &container
  # A second chat on this machine needs its own PAPO_IMAGE.
  # Only `keys` builds it. If each service did, the last one built would make the containers of the others look outdated.
  image: ${PAPO_IMAGE:-papo}
  pull_policy: never
  # After a crash, and after a restart of the host; not after `docker compose stop`.
  restart: unless-stopped
  # The image's user can neither change the system nor gain rights; what a service keeps goes to its volume.
  read_only: true
  tmpfs: ["/tmp:size=64m"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "3" }
  depends_on: &after-keys
    keys: { condition: service_completed_successfully }
  volumes: ["keys:/keys:ro"]

x-service: &service
  <<: *container
  healthcheck:
    test: [CMD, papo, health, "http://127.0.0.1:9100/readyz"]
    interval: 5s
    timeout: 5s
    retries: 3
    # `up --wait` fails once a container is unhealthy, and a servidor may have a long log to replay.
    start_period: 2m

x-environment: &environment
  # Services know one another by these, and everything between them is encrypted.
  PAPO_KEYS: /keys/services.yaml
  # Whether clients without keys may talk: until the chat is set up (`auto`), always (`open`) or never (`strict`).
  PAPO_MODE: ${PAPO_MODE:-auto}
  # Health checks and metrics.
  PAPO_HTTP: 0.0.0.0:9100
  # `docker compose logs` is read by people. `json` is for programs that collect logs.
  PAPO_LOG_FORMAT: ${PAPO_LOG_FORMAT:-human}
  PAPO_LOG_LEVEL: ${PAPO_LOG_LEVEL:-info}

# The S3 server of PAPO_FILES_BUCKET, PAPO_ARCHIVE_TO and PAPO_BACKUP_TO: docs/optional-services.md#files.
# The host's own AWS_* variables stay out of the containers.
x-s3: &s3
  PAPO_S3_ENDPOINT: ${PAPO_S3_ENDPOINT:-}
  PAPO_S3_REGION: ${PAPO_S3_REGION:-}
  PAPO_S3_ADDRESSING: ${PAPO_S3_ADDRESSING:-}
  PAPO_S3_CHECKSUM: ${PAPO_S3_CHECKSUM:-}
  PAPO_S3_CA_FILE: ${PAPO_S3_CA_FILE:-}
  AWS_ACCESS_KEY_ID: ${PAPO_S3_ACCESS_KEY_ID:-}
  AWS_SECRET_ACCESS_KEY: ${PAPO_S3_SECRET_ACCESS_KEY:-}
  # `false` uses the role of an EC2 instance instead of an access key.
  AWS_EC2_METADATA_DISABLED: ${PAPO_S3_EC2_METADATA_DISABLED:-}

# The archive is in the bucket PAPO_ARCHIVE_TO, or in the host's folder PAPO_ARCHIVE_DIR, which must belong to user 10001.
x-archive: &archive
  <<: *s3
  PLACE: ${PAPO_ARCHIVE_TO:-${PAPO_ARCHIVE_DIR:+/archive}}
  # The key itself, because user 10001 could not read a private file of the host. It is written to PAPO_KEY, which is in memory.
  ARCHIVE_KEY: ${PAPO_ARCHIVE_KEY:-}
  PAPO_KEY: /tmp/archive.key

x-small: &small
  resources:
    limits: { cpus: "1", memory: 256M, pids: 64 }

services:
  # Makes the keys, once. Clients get their own and no others. To replace them:
  #
  #   PAPO_ROTATE_KEYS=$(date +%s) docker compose up -d --force-recreate --wait
  #
  # The value is remembered, so that starting this container again does not replace the keys under running services.
  keys:
    <<: *container
    build: .
    command:
      - sh
      - -ec
      - |
        # Servidores of two projects would take one another's slots. Only those of this project have a name in its network.
        for lock in /data/*.lock; do
          if [ -e "$$lock" ] && ! flock --nonblock "$$lock" true && ! getent hosts servidor. >/dev/null; then
            echo "Another Compose project runs a chat in PAPO_SERVIDOR_DIR. Stop it, or put its name from \`docker compose ls\` into .env, as in COMPOSE_PROJECT_NAME=papo" >&2; exit 78
          fi
        done
        papo keys /keys
        if [ -n "$$ROTATION" ] && [ "$$ROTATION" != "$$(cat /keys/rotation 2>/dev/null)" ]; then
          papo keys /keys --rotate
          printf %s "$$ROTATION" > /keys/rotation
        fi
        cp /keys/clients.yaml /clients/
        cp /keys/gateways.yaml /gateways/
    environment:
      ROTATION: ${PAPO_ROTATE_KEYS:-}
    depends_on: {}
    volumes: ["keys:/keys", "client-keys:/clients", "gateway-keys:/gateways", "${PAPO_SERVIDOR_DIR:-servidor}:/data:ro"]
    restart: "no"
    deploy: *small

  # With PAPO_RESTORE=true, fills the servidores' volume from the archive if it has no chat. They start only if this succeeds. It has no
  # profile, because Compose ignores the failure of an optional dependency, and would start an empty chat.
  restore:
    <<: *container
    command:
      - sh
      - -ec
      - |
        case $$RESTORE in
          true) ;;
          false) exit ;;
          *) echo "PAPO_RESTORE must be true or false" >&2; exit 64 ;;
        esac
        echo "$${ARCHIVE_KEY:?set PAPO_ARCHIVE_KEY in .env}" > "$$PAPO_KEY"
        exec papo restore "$${PLACE:?set PAPO_ARCHIVE_TO or PAPO_ARCHIVE_DIR in .env}" --data=/data --layout=slots --if-empty
    environment:
      <<: *archive
      RESTORE: &restore ${PAPO_RESTORE:-false}
      # See `papo restore --help`.
      PAPO_UNTIL: ${PAPO_UNTIL:-}
      PAPO_PARTIAL: ${PAPO_PARTIAL:-}
      PAPO_MAX_OUTAGE: ${PAPO_MAX_OUTAGE:-}
      PAPO_FILES_BUCKET: ${PAPO_FILES_BUCKET:-}
    volumes: ["${PAPO_SERVIDOR_DIR:-servidor}:/data", "${PAPO_ARCHIVE_DIR:-no-archive}:/archive:ro"]
    restart: "no"
    deploy: &like-a-servidor
      resources:
        limits: { cpus: "1", memory: 512M, pids: 64 }

  # Discovery. The chat goes on while it is down, and it keeps nothing on a disk.
  referencia:
    <<: *service
    command: [referencia]
    environment: *environment
    stop_grace_period: 5s
    deploy: *small

  # Hands messages on to subscribers. Servidores publish to all of them, and a client needs one.
  proxy:
    <<: *service
    command: [proxy]
    environment: *environment
    stop_grace_period: 5s
    deploy:
      <<: *small
      replicas: ${PAPO_PROXIES:-1}

  # Takes clients' requests. Servidores find all of them under this name.
  broker:
    <<: *service
    command: [broker]
    environment:
      <<: *environment
      # For `docker compose exec broker papo …`, which reaches everything from here.
      PAPO_FROM: servidor:5570
      PAPO_SERVIDOR: servidor:5570
      PAPO_MESSAGE_RESERVE: ${PAPO_MESSAGE_RESERVE:-}
      PAPO_PAGE_URL: &page-url ${PAPO_PAGE_URL:-http${PAPO_DOMAIN:+s}://${PAPO_DOMAIN:-127.0.0.1:8080}}
    # `papo import` keeps its temporary files in /var/tmp. Otherwise they would take the broker's memory.
    volumes: ["keys:/keys:ro", "scratch:/var/tmp"]
    stop_grace_period: 5s
    deploy:
      <<: *small
      replicas: ${PAPO_BROKERS:-1}

  # The chat itself.
  #
  # Replicas of a Compose service have no stable names, but a servidor needs one, and its own disk. So they share one volume with
  # a directory (a slot) for each: /data/1, /data/2, /data/3. A servidor that starts locks the first slot that no other holds;
  # from slot 2 it takes the name servidor-2 and the data that servidor-2 left there. The lock is the kernel's and ends with
  # its process, however that ends, so whatever replaces a container takes over its slot. There are as many slots as names
  # below: more replicas than that wait for a free one.
  #
  # Where a servidor is reached is its container's own host name, which it tells the referencia; `servidor` has the addresses of
  # all replicas, for when the referencia is down.
  servidor:
    <<: *service
    command:
      - sh
      - -ec
      # `docker compose restart` starts it even after a failed restore, where it would found an empty chat.
      - |
        if [ "$$RESTORE" != false ] && ! ls /data/[0-9] >/dev/null 2>&1; then
          echo "PAPO_RESTORE is set, but nothing is restored yet: see docker compose logs restore" >&2; exit 78
        fi
        # The default would put links to 127.0.0.1 into mails. Without it, the servidor asks for the address.
        if [ -n "$$PAPO_SMTP_URL" ] && [ -z "$$GIVEN_ADDRESS" ]; then unset PAPO_PAGE_URL; fi
        export PAPO_FOLLOW_CLOCK_JUMPS="$${PAPO_FOLLOW_CLOCK_JUMPS:-true}"
        exec servidor --slots=/data --slot-prefix=servidor --genesis=servidor-1,servidor-2,servidor-3 --peers=servidor:5570
    environment:
      <<: [*environment, *s3]
      RESTORE: *restore
      # A chat without a domain may be on a laptop, whose sleep looks like a jump of the clock: docs/troubleshooting.md#the-clock-is-wrong.
      # Empty is `true`.
      PAPO_FOLLOW_CLOCK_JUMPS: ${PAPO_FOLLOW_CLOCK_JUMPS:-${PAPO_DOMAIN:+false}}
      # Set it to `false` if you run no gateway.
      PAPO_EXPECT_GATEWAY: ${PAPO_EXPECT_GATEWAY:-true}
      # Who may register: `open` (everybody) or `invite`. Empty leaves it to the chat, which needs invitations once it is set up.
      PAPO_REGISTRATION: &registration ${PAPO_REGISTRATION:-${PAPO_DOMAIN:+invite}}
      # Web Push: `on` or `off`. See `servidor --help` for these four; empty is the default.
      PAPO_PUSH: ${PAPO_PUSH:-}
      PAPO_PUSH_CONTACT: ${PAPO_PUSH_CONTACT:-}
      PAPO_PUSH_DELAY: ${PAPO_PUSH_DELAY:-}
      PAPO_PUSH_ALLOW: ${PAPO_PUSH_ALLOW:-}
      # The address at which people open the page, for links in mails, links to files and the setup link. Set it if you set PAPO_WEB.
      PAPO_PAGE_URL: *page-url
      GIVEN_ADDRESS: ${PAPO_PAGE_URL:-${PAPO_DOMAIN:-}}
      # E-mail: docs/optional-services.md#mail. Without PAPO_SMTP_URL, none is sent.
      PAPO_SMTP_URL: ${PAPO_SMTP_URL:-}
      PAPO_SMTP_PASSWORD: ${PAPO_SMTP_PASSWORD:-}
      PAPO_SMTP_PASSWORD_FILE: ${PAPO_SMTP_PASSWORD_FILE:-}
      PAPO_SMTP_OAUTH_TOKEN_URL: ${PAPO_SMTP_OAUTH_TOKEN_URL:-}
      PAPO_SMTP_OAUTH_CLIENT_ID: ${PAPO_SMTP_OAUTH_CLIENT_ID:-}
      PAPO_SMTP_OAUTH_CLIENT_SECRET: ${PAPO_SMTP_OAUTH_CLIENT_SECRET:-}
      PAPO_SMTP_OAUTH_CLIENT_SECRET_FILE: ${PAPO_SMTP_OAUTH_CLIENT_SECRET_FILE:-}
      PAPO_SMTP_OAUTH_SCOPE: ${PAPO_SMTP_OAUTH_SCOPE:-}
      PAPO_SMTP_CA_FILE: ${PAPO_SMTP_CA_FILE:-}
      PAPO_MAIL_FROM: ${PAPO_MAIL_FROM:-}
      PAPO_MAIL_AFTER: ${PAPO_MAIL_AFTER:-}
      PAPO_MAIL_PER_MINUTE: ${PAPO_MAIL_PER_MINUTE:-}
      # Files: docs/optional-services.md#files. Empty is the default.
      PAPO_MAX_FILE_SIZE: ${PAPO_MAX_FILE_SIZE:-}
      PAPO_ACCOUNT_FILE_QUOTA: ${PAPO_ACCOUNT_FILE_QUOTA:-}
      PAPO_CHAT_FILE_QUOTA: ${PAPO_CHAT_FILE_QUOTA:-}
      PAPO_MESSAGE_RESERVE: ${PAPO_MESSAGE_RESERVE:-}
      PAPO_UPLOAD_EXPIRY: ${PAPO_UPLOAD_EXPIRY:-}
      PAPO_FILES_BUCKET: ${PAPO_FILES_BUCKET:-}
      # The quotas of each account. Empty follows the disk and the memory, and 0 is no limit.
      PAPO_ACCOUNT_DISK_QUOTA: ${PAPO_ACCOUNT_DISK_QUOTA:-}
      PAPO_ACCOUNT_MEMORY_QUOTA: ${PAPO_ACCOUNT_MEMORY_QUOTA:-}
      PAPO_ACCOUNT_WRITE_QUOTA: ${PAPO_ACCOUNT_WRITE_QUOTA:-}
      PAPO_SEARCH_ERASE_WITHIN: ${PAPO_SEARCH_ERASE_WITHIN:-}
      # Set it to `true` under gVisor or Kata Containers, whose volumes look like shared folders.
      PAPO_ALLOW_SHARED_FOLDER: ${PAPO_ALLOW_SHARED_FOLDER:-}
    # PAPO_SERVIDOR_DIR may name a folder on a Linux disk that belongs to user 10001: docs/install.md#move-the-data.
    volumes: ["keys:/keys:ro", "${PAPO_SERVIDOR_DIR:-servidor}:/data"]
    depends_on:
      <<: *after-keys
      restore: { condition: service_completed_successfully }
    # Longer than its own --grace, in which it answers what is in flight and transfers its leadership.
    stop_grace_period: 10s
    deploy:
      <<: *like-a-servidor
      replicas: 3

  # The client for people. It ends with `/quit` or Ctrl-C, so that `docker compose run` and `attach` lead back to the shell; the
  # one to attach to is started again, for the next person. All share a volume with the sessions, so that a name can be
  # used again from another container.
  #
  # It has no health check, because it serves nobody. (`healthcheck: { disable: true }` would make `up --wait` fail.)
  cliente:
    <<: *container
    command: [cliente]
    # Its screen has private messages.
    logging: { driver: none }
    environment:
      PAPO_UNLOGGED: "true"
      PAPO_BROKER: broker:5557
      PAPO_PROXY: proxy:5556
      PAPO_KEYS: /keys/clients.yaml
      PAPO_STATE: /data
      # Whose clock people read: Europe/Lisbon, for instance.
      TZ: ${TZ:-UTC}
      # It speaks English to people whose system names another language than Portuguese.
      LANG: ${LANG:-}
    volumes: ["client-keys:/keys:ro", "cliente:/data"]
    tty: true
    stdin_open: true
    depends_on: &after-services
      <<: *after-keys
      servidor: { condition: service_started }
      broker: { condition: service_started }
      proxy: { condition: service_started }
      referencia: { condition: service_started }
    stop_grace_period: 5s
    deploy: *small

  # The chat as a web page. There is one, because a port of the host leads to one container.
  gateway:
    <<: *service
    command:
      - sh
      - -ec
      - |
        case $$WEB_BESIDE_HTTPS in
          '' | 127.* | '[::1]':*) ;;
          *) echo "PAPO_WEB=$$WEB_BESIDE_HTTPS would serve the web app without HTTPS, although PAPO_DOMAIN is set: remove it from .env" >&2; exit 78 ;;
        esac
        # The page shows this instead of links that only this computer can open.
        case $$PAPO_BEHIND_PROXY,$$WEB in
          ,127.* | ,'[::1]':*) export PAPO_SHARE_COMMAND="echo PAPO_WEB=0.0.0.0:$${WEB##*:} >> .env && docker compose up -d" ;;
        esac
        exec gateway
    environment:
      <<: *environment
      WEB_BESIDE_HTTPS: ${PAPO_DOMAIN:+${PAPO_WEB:-}}
      WEB: ${PAPO_WEB:-127.0.0.1:8080}
      PAPO_KEYS: /keys/gateways.yaml
      PAPO_REGISTRATION: *registration
      # Limits. Empty is the default: see `gateway --help`.
      PAPO_LOGINS_PER_ADDRESS: ${PAPO_LOGINS_PER_ADDRESS:-}
      PAPO_CONNECTIONS: ${PAPO_CONNECTIONS:-}
      PAPO_CONNECTIONS_PER_ADDRESS: ${PAPO_CONNECTIONS_PER_ADDRESS:-}
      PAPO_REQUESTS_PER_ADDRESS: ${PAPO_REQUESTS_PER_ADDRESS:-}
      PAPO_REQUESTS_PER_TOKEN: ${PAPO_REQUESTS_PER_TOKEN:-}
      PAPO_STREAMS_PER_ACCOUNT: ${PAPO_STREAMS_PER_ACCOUNT:-}
      PAPO_TRANSFER_TIMEOUT: ${PAPO_TRANSFER_TIMEOUT:-}
      # Over plain HTTP, the gateway also answers under this name: docs/install.md#plain-http.
      PAPO_PAGE_URL: *page-url
      # For a reverse proxy: docs/proxies.md.
      PAPO_BEHIND_PROXY: ${PAPO_BEHIND_PROXY:-${PAPO_DOMAIN:+true}}
      PAPO_PROXY_HOPS: ${PAPO_PROXY_HOPS:-1}
      PAPO_HTTPS_ONLY: ${PAPO_HTTPS_ONLY:-${PAPO_DOMAIN:+true}}
      # The meeting service: docs/optional-services.md#a-meeting-link-instead. Empty means no meeting link.
      PAPO_CALL_URL: ${PAPO_CALL_URL:-}
      # `true` turns on previews of links: docs/optional-services.md#link-previews.
      PAPO_LINK_PREVIEWS: ${PAPO_LINK_PREVIEWS:-}
      PAPO_LINK_PREVIEW_HOSTS: ${PAPO_LINK_PREVIEW_HOSTS:-}
      PAPO_LINK_PREVIEW_EXCLUDED_HOSTS: ${PAPO_LINK_PREVIEW_EXCLUDED_HOSTS:-}
      # Single sign-on: docs/single-sign-on.md. Empty is the default.
      PAPO_OIDC_ISSUER: ${PAPO_OIDC_ISSUER:-}
      PAPO_OIDC_CLIENT_ID: ${PAPO_OIDC_CLIENT_ID:-}
      PAPO_OIDC_CLIENT_SECRET: ${PAPO_OIDC_CLIENT_SECRET:-}
      PAPO_OIDC_CLIENT_SECRET_FILE: ${PAPO_OIDC_CLIENT_SECRET_FILE:-}
      PAPO_OIDC_GROUP: ${PAPO_OIDC_GROUP:-}
      PAPO_OIDC_ADMIN_GROUP: ${PAPO_OIDC_ADMIN_GROUP:-}
      PAPO_OIDC_GROUPS_CLAIM: ${PAPO_OIDC_GROUPS_CLAIM:-}
      PAPO_OIDC_SCOPES: ${PAPO_OIDC_SCOPES:-}
      PAPO_OIDC_CA: ${PAPO_OIDC_CA:-}
      PAPO_OIDC_LABEL: ${PAPO_OIDC_LABEL:-}
      PAPO_OIDC_TRUST_EMAIL: ${PAPO_OIDC_TRUST_EMAIL:-false}
      PAPO_OIDC_SESSION_AGE: ${PAPO_OIDC_SESSION_AGE:-}
    # PAPO_WEB=0.0.0.0:8080 lets invited people on other computers in.
    ports: ["${PAPO_WEB:-127.0.0.1:8080}:8080"]
    # Caddy knows only the longer name. So a gateway that is started without PAPO_DOMAIN, and does not expect a proxy, is not on the internet.
    networks:
      default:
        aliases: ["gateway${PAPO_DOMAIN:+-behind-caddy}"]
    volumes: ["gateway-keys:/keys:ro"]
    depends_on: *after-services
    stop_grace_period: 5s
    deploy:
      resources:
        # The memory holds 10,000 open pages, which is the most that one gateway serves.
        limits: { cpus: "1", memory: 320M, pids: 64 }

  # Bots that test the chat: each says something every few seconds and checks what it is promised, and once more when it is stopped,
  # for which it takes up to 24 s. PAPO_TEST_BOTS says how many run.
  cliente_automatico:
    <<: *service
    command: [cliente_automatico]
    environment:
      <<: *environment
      PAPO_KEYS: /keys/clients.yaml
      PAPO_RATE: ${PAPO_RATE:-0.3}
    volumes: ["client-keys:/keys:ro"]
    depends_on: *after-services
    stop_grace_period: 30s
    deploy:
      <<: *small
      replicas: ${PAPO_TEST_BOTS:-0}

  # Copies the chat to its archive every second. It runs only with the profile `archive`. `papo status` shows how far it is behind.
  archive:
    <<: *service
    profiles: [archive]
    command:
      - sh
      - -ec
      - |
        echo "$${ARCHIVE_KEY:?set PAPO_ARCHIVE_KEY in .env}" > "$$PAPO_KEY"
        exec papo archive "$${PLACE:?set PAPO_ARCHIVE_TO or PAPO_ARCHIVE_DIR in .env}"
    environment:
      <<: [*environment, *archive]
      PAPO_KEYS: /keys/operators.yaml
      PAPO_FROM: servidor:5570
      # Empty is the default: see `papo archive --help`.
      PAPO_ERASE_AFTER: ${PAPO_ERASE_AFTER:-}
      PAPO_VERIFY_EVERY: ${PAPO_VERIFY_EVERY:-}
      PAPO_VERIFY_ALL_FILES: ${PAPO_VERIFY_ALL_FILES:-}
    volumes: ["keys:/keys:ro", "${PAPO_ARCHIVE_DIR:-no-archive}:/archive"]
    # It stops before the servidores, and copies what is left.
    depends_on: *after-services
    stop_grace_period: 10s
    deploy: *like-a-servidor

  # Makes a verified backup every day, and is unhealthy while the last good one is old. It runs only with the profile `backup`.
  # To restore the newest, run `docker compose run --rm backup papo import /backups`, or give the bucket's address instead of /backups.
  backup:
    <<: *service
    profiles: [backup]
    command:
      - sh
      - -ec
      - exec papo backup "$${PLACE:?set PAPO_BACKUP_DIR or PAPO_BACKUP_TO in .env}" --keep="$$KEEP" --every="$$EVERY"
    environment:
      <<: *s3
      # Backups go to the bucket PAPO_BACKUP_TO, or to the host's folder PAPO_BACKUP_DIR, which must belong to user 10001.
      PLACE: ${PAPO_BACKUP_TO:-${PAPO_BACKUP_DIR:+/backups}}
      # These are --keep, --every and --no-files of `papo backup`. PAPO_BACKUP_MAX_AGE, below, is its --check-age.
      KEEP: ${PAPO_BACKUP_KEEP:-7}
      EVERY: ${PAPO_BACKUP_EVERY:-24h}
      PAPO_NO_FILES: ${PAPO_BACKUP_NO_FILES:-}
      PAPO_BROKER: broker:5557
      PAPO_KEYS: /keys/operators.yaml
      PAPO_LOG_FORMAT: ${PAPO_LOG_FORMAT:-human}
    volumes:
      - keys:/keys:ro
      - ${PAPO_BACKUP_DIR:-backups:/backups:ro}${PAPO_BACKUP_DIR:+:/backups}
      - backups:/old-backups:ro
      - scratch:/var/tmp
    healthcheck:
      test: [CMD, papo, backup, "${PAPO_BACKUP_TO:-/backups}", "--check-age=${PAPO_BACKUP_MAX_AGE:-26h}"]
      interval: 1m
      timeout: 1m
      retries: 2
      start_period: 5m
    depends_on: *after-services
    stop_grace_period: 5s
    deploy:
      resources:
        limits: { cpus: "1", memory: 1G, pids: 64 }

volumes:
  # Backups in this volume stay readable, under /old-backups in the service `backup`. It takes no new ones, because `down -v` would delete
  # them along with their chat.
  backups:
  keys:
  client-keys:
  gateway-keys:
  # Stands in for PAPO_ARCHIVE_DIR, and stays empty: `down -v` would delete an archive in a volume along with its chat.
  no-archive:
  scratch:
  servidor:
  cliente:
