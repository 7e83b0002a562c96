# Turns docker-compose.yml into an installation on one server: see docs/operate/server.md.
# Use it through ./paysaga, which supplies the settings of .paysaga/server.env and the variables that are required here.
#
# The memory limits of the running containers add up to 3.5 GiB.
name: paysaga-server

x-logged: &logged
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "5" }

x-added: &added
  <<: *logged
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped

# Appends options to the command of docker-compose.yml, and so overrides some.
x-small-database: &small-database
  - bash
  - -c
  - exec bash /run/secrets/paysaga/database.sh "$$@" -cshared_buffers=24MB -cmax_connections=60 -cmaintenance_work_mem=16MB -cautovacuum_max_workers=2
  - database

x-service: &service
  <<: *logged
  # Only install, upgrade and restore build images. Their names differ from the demo's, so its builds do not replace them.
  pull_policy: never
  build: { args: { CLASS_ARCHIVE: "${PAYSAGA_CLASS_ARCHIVE:-trained}" } }
  env_file: [{ path: "${PAYSAGA_SETTINGS:-${PAYSAGA_STATE}/server.env}", required: false }]
  # The server may have been reset to a snapshot, so the container "backup" first compares it with its archive.
  # After a reboot, Docker ignores depends_on.
  entrypoint: [bash, -c, 'trap exit TERM; until [ -e /gate/compared ]; do sleep 1; done; exec /app/start "$$@"', service]
  volumes: ["gate:/gate:ro"]
  # Added to those of docker-compose.yml.
  networks: [broker]

x-service-environment: &service-environment
  JDK_JAVA_OPTIONS: ${PAYSAGA_SERVICE_OPTS:--XX:TieredStopAtLevel=1 -Xss512k -XX:ReservedCodeCacheSize=48m -XX:+UseCompactObjectHeaders -XX:TrimNativeHeapInterval=10000}
  # PAYSAGA_SERVICE_OPTS can override it. A service needs up to 190 MB besides its heap.
  JAVA_TOOL_OPTIONS: -XX:InitialRAMPercentage=30 -Xmx128m
  MALLOC_ARENA_MAX: 2
  # Each connection's cached plans take several megabytes of its database's memory, until it is replaced.
  SPRING_DATASOURCE_HIKARI_MAXLIFETIME: 300000
  SAGA_OPS_MONEYSCOPE: ops:money

x-command-line: &command-line
  <<: *added
  image: ${COMPOSE_PROJECT_NAME}/cli:${PAYSAGA_IMAGE_TAG:-installed}
  pull_policy: never
  networks: [bus, broker, edge, provider, order-data, inventory-data, account-data, notification-data, console-data]
  env_file: [{ path: "${PAYSAGA_STATE:?}/backup.env", required: false }]
  # The base image would get an unused volume there.
  tmpfs: [/var/lib/postgresql/data]

x-command-line-environment: &command-line-environment
  PAYSAGA_DOMAIN: ${PAYSAGA_DOMAIN:?}
  PAYSAGA_PUBLIC_URL: ${PAYSAGA_PUBLIC_URL:?}
  # For a domain under .localhost: the root certificate of Caddy's own authority. Otherwise empty.
  PAYSAGA_EXTRA_CA: ${PAYSAGA_LOCAL_DOMAIN:+/state/local-ca.crt}
  PAYSAGA_BACKUP_EVERY: ${PAYSAGA_BACKUP_EVERY:-1h}
  PAYSAGA_BACKUP_FOLDER: ${PAYSAGA_BACKUP_FOLDER:-}
  MALLOC_ARENA_MAX: 2

services:
  prepare:
    <<: *logged
    environment:
      PAYSAGA_DOMAIN: ${PAYSAGA_DOMAIN:?}
    volumes:
      - ./deploy/server:/server:ro,z
      - caddy-settings:/give/caddy
      - caddy:/data/caddy

  # Each database also mounts its volume at a path of its own, because pgBackRest must find the files under the server's path.
  order-db:
    <<: *logged
    ports: !reset []
    environment: { PGDATA: /databases/order }
    volumes: ["order-db:/databases/order"]
    entrypoint: *small-database
    mem_limit: 208m

  inventory-db:
    <<: *logged
    ports: !reset []
    environment: { PGDATA: /databases/inventory }
    volumes: ["inventory-db:/databases/inventory"]
    entrypoint: *small-database
    mem_limit: 144m

  account-db:
    <<: *logged
    ports: !reset []
    environment: { PGDATA: /databases/account }
    volumes: ["account-db:/databases/account"]
    entrypoint: *small-database
    mem_limit: 224m

  notification-db:
    <<: *logged
    ports: !reset []
    environment: { PGDATA: /databases/notification }
    volumes: ["notification-db:/databases/notification"]
    entrypoint: *small-database
    mem_limit: 144m

  console-db:
    <<: *logged
    ports: !reset []
    environment: { PGDATA: /databases/console }
    volumes: ["console-db:/databases/console"]
    entrypoint: *small-database
    mem_limit: 128m

  kafka:
    <<: *logged
    ports: !reset []
    networks: !override [broker]
    environment:
      # Kafka relies on replicas instead of fsync. Without either, a power cut would lose events that the relays count as sent.
      KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
      KAFKA_HEAP_OPTS: -Xmx160m -Xms64m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xss512k -XX:+ExitOnOutOfMemoryError -XX:TrimNativeHeapInterval=10000
      MALLOC_ARENA_MAX: 2
    mem_limit: 352m

  registry:
    <<: *logged
    ports: !reset []
    networks: !override [broker]
    environment:
      JAVA_OPTS_APPEND: -Xms32m -Xmx96m -XX:TieredStopAtLevel=1 -Xss512k -XX:TrimNativeHeapInterval=10000
      MALLOC_ARENA_MAX: 2
    mem_limit: 256m

  order:
    <<: *service
    image: ${COMPOSE_PROJECT_NAME}/order:${PAYSAGA_IMAGE_TAG:-installed}
    ports: !reset []
    networks: !override [bus, broker, order-data, edge]
    environment:
      <<: *service-environment
      SPRING_APPLICATION_JSON: !reset null
      SPRING_DATASOURCE_HIKARI_MAXIMUMPOOLSIZE: 10
      ORDER_REQUESTS_CHANGES: ${ORDER_REQUESTS_CHANGES:-false}
      ORDER_DEADLINES_UNCONFIRMED: !reset null
      ORDER_DEADLINES_CARD_START: !reset null
      ORDER_GATEWAY_PUBLICPORT: 8090
      SERVER_FORWARD_HEADERS_STRATEGY: native
      PAYSAGA_WEBHOOKS_ALLOW: ${PAYSAGA_WEBHOOKS_ALLOW:-}
    mem_limit: 368m

  inventory:
    <<: *service
    image: ${COMPOSE_PROJECT_NAME}/inventory:${PAYSAGA_IMAGE_TAG:-installed}
    ports: !reset []
    environment:
      <<: *service-environment
      SPRING_APPLICATION_JSON: !reset null
      JAVA_TOOL_OPTIONS: -XX:InitialRAMPercentage=30 -Xmx104m
    mem_limit: 304m

  account:
    <<: *service
    image: ${COMPOSE_PROJECT_NAME}/account:${PAYSAGA_IMAGE_TAG:-installed}
    ports: !reset []
    environment:
      <<: *service-environment
      SPRING_APPLICATION_JSON: !reset null
      # An import holds its statement in memory.
      JAVA_TOOL_OPTIONS: -XX:InitialRAMPercentage=30 -Xmx224m
      ACCOUNT_STRIPE_API_BASE: ${ACCOUNT_STRIPE_API_BASE-https://api.stripe.com}
      ACCOUNT_CARDS_BASEURL: ${PAYSAGA_PUBLIC_URL:?}
    mem_limit: 448m

  notification:
    <<: *service
    image: ${COMPOSE_PROJECT_NAME}/notification:${PAYSAGA_IMAGE_TAG:-installed}
    ports: !reset []
    environment:
      <<: *service-environment
      SPRING_APPLICATION_JSON: !reset null
      PAYSAGA_WEBHOOKS_ALLOW: ${PAYSAGA_WEBHOOKS_ALLOW:-}
    mem_limit: 320m

  console:
    <<: *service
    image: ${COMPOSE_PROJECT_NAME}/console:${PAYSAGA_IMAGE_TAG:-installed}
    ports: !reset []
    networks: !override [bus, broker, console-data, edge]
    environment:
      <<: *service-environment
      SPRING_APPLICATION_JSON: !reset null
      SERVER_FORWARD_HEADERS_STRATEGY: native
      PAYSAGA_CONSOLE_PUBLICURL: ${PAYSAGA_PUBLIC_URL:?}
      PAYSAGA_CONSOLE_APIURL: ${PAYSAGA_PUBLIC_URL:?}
      PAYSAGA_CONSOLE_TRACEURL: !reset null
      PAYSAGA_CONSOLE_COMPOSEDEMO: !reset null
      PAYSAGA_CONSOLE_GUEST_URL: !reset null
      PAYSAGA_CONSOLE_GUEST_MANAGEMENTURL: !reset null
      PAYSAGA_CONSOLE_GUEST_TOPICS: !reset null
      PAYSAGA_CONSOLE_DISK: /disk
    # Stays empty. It shows the free space of the disk that holds the other volumes.
    volumes: ["disk:/disk:ro", "gate:/gate:ro"]
    mem_limit: 352m

  # Not started. Without the signing key, the shop could not sign anyone in even if it were.
  shop:
    profiles: [demo]
    ports: !reset []
    volumes: !reset []

  sandbox:
    profiles: [demo]

  saga:
    profiles: [demo]

  caddy:
    <<: *added
    image: caddy:2.11
    user: "10002:10002"
    # The image's binary asks for this capability, and does not start without it.
    cap_add: [NET_BIND_SERVICE]
    networks:
      edge:
        # The command line finds a domain under .localhost here, and any other one in the public DNS.
        aliases: ["${PAYSAGA_LOCAL_DOMAIN:-caddy}"]
    ports:
      - "${PAYSAGA_BIND_ADDRESS:-}${PAYSAGA_BIND_ADDRESS:+:}${PAYSAGA_HTTP_PORT:-80}:${PAYSAGA_HTTP_PORT:-80}"
      - "${PAYSAGA_BIND_ADDRESS:-}${PAYSAGA_BIND_ADDRESS:+:}${PAYSAGA_HTTPS_PORT:-443}:${PAYSAGA_HTTPS_PORT:-443}"
    environment:
      DOMAIN: ${PAYSAGA_DOMAIN:?}
      HTTP_PORT: ${PAYSAGA_HTTP_PORT:-80}
      HTTPS_PORT: ${PAYSAGA_HTTPS_PORT:-443}
      LOCAL_CERTS: ${PAYSAGA_LOCAL_DOMAIN:+local_certs}
      # A changed Caddyfile replaces the container.
      CADDYFILE_CHECKSUM: ${PAYSAGA_CADDYFILE_CHECKSUM:-}
      XDG_CONFIG_HOME: /tmp
      XDG_DATA_HOME: /certificates
      GOMEMLIMIT: 40MiB
      # Docker passes its proxy to each container, but the health check and the services are local.
      http_proxy: ""
      HTTP_PROXY: ""
    volumes:
      - caddy-settings:/etc/caddy:ro
      - caddy:/certificates
    tmpfs: ["/tmp:mode=1777"]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:2019/"]
      interval: 60s
      start_interval: 2s
      timeout: 10s
      start_period: 60s
      retries: 2
    # Not on the services: it must respond while they are down.
    depends_on: &prepared
      prepare: { condition: service_completed_successfully }
    mem_limit: 80m

  # Archives the databases. ./paysaga backup and restore run in copies of it.
  backup:
    <<: *command-line
    # It continues as the owner: see deploy/image/paysaga.
    user: "0:0"
    cap_add: [DAC_OVERRIDE, SETUID, SETGID, CHOWN, FOWNER]
    command: [backup, --every, "${PAYSAGA_BACKUP_EVERY:-1h}"]
    environment:
      <<: *command-line-environment
      # Leaves most of the memory to pgBackRest.
      PAYSAGA_HEAP: 40m
      PAYSAGA_OWNER: ${PAYSAGA_OWNER:?}
    volumes:
      - &state ${PAYSAGA_STATE:?}:/state:z
      - &backups ${PAYSAGA_BACKUP_FOLDER:-${PAYSAGA_STATE}/backups}:/backups:z
      - work:/work
      - /tmp
      - gate:/gate
      # Only a restore writes to them.
      - order-db:/databases/order:${PAYSAGA_DATABASES:-ro}
      - inventory-db:/databases/inventory:${PAYSAGA_DATABASES:-ro}
      - account-db:/databases/account:${PAYSAGA_DATABASES:-ro}
      - notification-db:/databases/notification:${PAYSAGA_DATABASES:-ro}
      - console-db:/databases/console:${PAYSAGA_DATABASES:-ro}
    depends_on: *prepared
    mem_limit: 256m

  # Runs one command of ./paysaga and ends.
  cli:
    <<: *command-line
    profiles: [cli]
    build: { context: ., target: cli }
    restart: "no"
    user: ${PAYSAGA_OWNER:?}
    # /tmp is on disk, because reconcile sorts there.
    volumes: [*state, *backups, "work:/work", /tmp]
    # SELinux would deny access to the user's files, which must not be relabeled.
    security_opt: ["no-new-privileges:true", "label:disable"]
    # The output can contain a key or a one-time link.
    logging: { driver: none }
    environment: *command-line-environment
    mem_limit: 768m

networks:
  edge: {}
  # Kafka and the registry have no login, and Docker lets the server's own processes into any network in which the server has an address.
  # Docker 28 calls these settings "gateway_mode_ipv4: isolated".
  broker:
    internal: true
    driver_opts: { com.docker.network.bridge.inhibit_ipv4: "true" }

volumes:
  caddy: {}
  caddy-settings: {}
  disk: {}
  # In memory, and so empty whenever all containers have been stopped.
  gate: { driver_opts: { type: tmpfs, device: tmpfs, o: "size=64k,mode=1777" } }
  work: {}
