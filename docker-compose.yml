# The whole system on this machine:   docker compose up
# Then open the sample shop:          http://127.0.0.1:8088, which links to the console and the API reference
# The full log of a container:        docker compose logs order-db
# Commands, without a JDK:            docker compose run --rm paysaga reconcile
# Without the shop and its demo data: docker compose up --scale shop=0
# With metrics and traces:            PAYSAGA_TRACING=on docker compose --profile observability up
# Three brokers, two of each service: docker compose -f docker-compose.yml -f docker-compose.replicas.yml up --wait
#
# Data survives down and up; "docker compose down --volumes" deletes it. Secrets are in .paysaga/secrets, and in the volumes.
# Every port can be changed by its variable, such as PAYSAGA_ORDER_PORT.
#
# Needs Docker Engine 25 and Compose 2.24.4, or newer. Podman, and older engines: see docker-compose.podman.yml.
name: paysaga

x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped

# Each health check starts processes. So a container is checked every 2 s until it is healthy, and then once a minute.
x-postgres: &postgres
  <<: *hardened
  image: postgres:17
  # "up" then leaves its log out of the terminal, and still reports a failed start.
  attach: false
  user: "999:999"
  entrypoint: ["bash", "/run/secrets/paysaga/database.sh"]
  command:
    - postgres
    # The relay reads the write-ahead log. A slot without a reader must not fill the disk: PostgreSQL drops it, and the relay replaces it.
    - -cwal_level=logical
    - -cmax_slot_wal_keep_size=1GB
    - -cmax_wal_size=512MB
    - -cwal_sender_timeout=30s
    # When a row was committed, for measuring how long it took to Kafka.
    - -ctrack_commit_timestamp=on
    # A client that was killed is noticed, and its locks are free again.
    - -ctcp_keepalives_idle=10
    - -ctcp_keepalives_interval=5
    - -ctcp_keepalives_count=3
    - -cclient_connection_check_interval=5s
    - -cshared_buffers=64MB
    - -cjit=off
  healthcheck:
    # Healthy when the service can log in. It makes the roles that are missing.
    test: ["CMD", "bash", "/run/secrets/paysaga/roles.sh"]
    interval: 60s
    start_interval: 2s
    timeout: 10s
    start_period: 180s
    retries: 2
  tmpfs:
    - /tmp
    # For every user of the container: Podman cannot give a tmpfs to one.
    - /var/run/postgresql:mode=1777
  depends_on:
    prepare:
      condition: service_completed_successfully
  mem_limit: 384m
  # PostgreSQL's fast shutdown: clients are disconnected, nothing is waited for.
  stop_signal: SIGINT
  stop_grace_period: 30s

x-postgres-environment: &postgres-environment
  POSTGRES_PASSWORD_FILE: /run/secrets/paysaga/postgres
  POSTGRES_INITDB_ARGS: --auth-local=trust --auth-host=scram-sha-256 --encoding=UTF8 --locale-provider=builtin --builtin-locale=C.UTF-8 --locale=C

x-service: &service
  <<: *hardened
  # Always built from this repository: no other image of the same name is pulled, and none of an older checkout is started.
  pull_policy: build
  # Kafka's clients unpack the libraries of snappy and zstd there, and run them.
  tmpfs: ["/tmp:exec,mode=1777"]
  healthcheck:
    # As in the Dockerfile. Podman leaves that one out when it builds the image.
    test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/$$MANAGEMENT_SERVER_PORT; printf 'GET /actuator/health/readiness HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3; read -r -t 8 _ status _ <&3; [ \"$$status\" = 200 ]"]
    interval: 60s
    start_interval: 2s
    timeout: 10s
    start_period: 240s
    retries: 2
  mem_limit: 512m
  # In-flight requests and batches have 20 s; the rest is for closing down.
  stop_grace_period: 30s

x-service-environment: &service-environment
  SPRING_CONFIG_IMPORT: configtree:/run/secrets/paysaga/
  SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:19092
  SAGA_SCHEMA_REGISTRY_URL: http://registry:8080/apis/ccompat/v7
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLIC_KEY_LOCATION: file:/run/secrets/paysaga/jwt-public.pem
  # Without the second compiler a service starts in half the time and needs less memory: right for a laptop, not for a server.
  JDK_JAVA_OPTIONS: ${PAYSAGA_SERVICE_OPTS:--XX:TieredStopAtLevel=1}
  # Passed on if they are set.
  SAGA_ADMISSION_SENDERS:
  # This setting no longer exists. It is passed on so that the services can refuse it.
  SAGA_ADMISSION_OTHERSENDERS:
  # Empty unless PAYSAGA_TRACING is set: nothing is exported.
  OTEL_EXPORTER_OTLP_ENDPOINT: ${PAYSAGA_TRACING:+http://jaeger:4318}
  # Logs for a terminal: without the libraries' routine messages, and without advice for production. A server removes this.
  SPRING_APPLICATION_JSON: >-
    {"logging": {"include-application-name": false, "pattern.dateformat": "HH:mm:ss", "level": {
    "root": "${PAYSAGA_LIBRARY_LOG_LEVEL:-warn}", "org.apache.kafka": "${PAYSAGA_LIBRARY_LOG_LEVEL:-error}", "dev.paysaga": "info",
    "dev.paysaga.saga.jdbc.DayPartitions": "warn", "dev.paysaga.saga.inbox.kafka.TopicCreation": "warn",
    "dev.paysaga.saga.ops.OpsAutoConfiguration": "error", "dev.paysaga.order.api.gateway.GatewayConfiguration": "error"}}}

x-command-line: &command-line
  <<: *hardened
  image: paysaga/cli:0.9.0
  build: { context: ., target: commands }

# Networks that may get webhooks besides the public ones. The shop's container has a private address, which the engine chooses.
x-webhook-networks: &webhook-networks ${PAYSAGA_WEBHOOKS_ALLOW-10.0.0.0/8,172.16.0.0/12,192.168.0.0/16}

# With "trained", the build takes minutes longer, and the services then start faster.
x-class-archive: &class-archive ${PAYSAGA_CLASS_ARCHIVE:-none}

# For programs that are ready once they listen.
x-listens: &listens
  test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080"]
  interval: 60s
  start_interval: 2s
  timeout: 10s
  start_period: 240s
  retries: 2

services:
  # Makes the secrets, hands out settings and ends. It is root, and has no network.
  prepare:
    image: postgres:17
    entrypoint: ["bash", "/containers/prepare.sh"]
    user: "0:0"
    network_mode: none
    restart: "no"
    read_only: true
    cap_drop: [ALL]
    cap_add: [CHOWN, DAC_OVERRIDE, FOWNER]
    security_opt: ["no-new-privileges:true"]
    tmpfs: [/tmp]
    mem_limit: 64m
    volumes:
      # Only root is sure to be able to read them: a clone may belong to its user alone. "z" is for hosts with SELinux.
      - ./deploy/containers:/containers:ro,z
      - ./deploy/monitoring:/monitoring:ro,z
      - ${PAYSAGA_STATE:-./.paysaga}:/state:z
      - registry:/data/registry
      - sandbox:/data/sandbox
      - shop:/data/shop
      - order-secrets:/give/order
      - order-db-secrets:/give/order-db
      - inventory-secrets:/give/inventory
      - inventory-db-secrets:/give/inventory-db
      - account-secrets:/give/account
      - account-db-secrets:/give/account-db
      - notification-secrets:/give/notification
      - notification-db-secrets:/give/notification-db
      - console-secrets:/give/console
      - console-db-secrets:/give/console-db
      - console-key:/give/console-key
      - cli-secrets:/give/cli
      - prometheus-settings:/give/prometheus
      - grafana-settings:/give/grafana

  order-db:
    <<: *postgres
    environment: { <<: *postgres-environment, SERVICE: order }
    networks: [order-data]
    ports: ["127.0.0.1:${PAYSAGA_ORDER_DB_PORT:-5433}:5432"]
    volumes:
      - order-db:/var/lib/postgresql/data
      - order-db-secrets:/run/secrets/paysaga:ro

  inventory-db:
    <<: *postgres
    environment: { <<: *postgres-environment, SERVICE: inventory }
    networks: [inventory-data]
    ports: ["127.0.0.1:${PAYSAGA_INVENTORY_DB_PORT:-5434}:5432"]
    volumes:
      - inventory-db:/var/lib/postgresql/data
      - inventory-db-secrets:/run/secrets/paysaga:ro

  account-db:
    <<: *postgres
    environment: { <<: *postgres-environment, SERVICE: account }
    networks: [account-data]
    ports: ["127.0.0.1:${PAYSAGA_ACCOUNT_DB_PORT:-5435}:5432"]
    volumes:
      - account-db:/var/lib/postgresql/data
      - account-db-secrets:/run/secrets/paysaga:ro

  notification-db:
    <<: *postgres
    environment: { <<: *postgres-environment, SERVICE: notification }
    networks: [notification-data]
    ports: ["127.0.0.1:${PAYSAGA_NOTIFICATION_DB_PORT:-5436}:5432"]
    volumes:
      - notification-db:/var/lib/postgresql/data
      - notification-db-secrets:/run/secrets/paysaga:ro

  console-db:
    <<: *postgres
    environment: { <<: *postgres-environment, SERVICE: console }
    networks: [console-data]
    ports: ["127.0.0.1:${PAYSAGA_CONSOLE_DB_PORT:-5437}:5432"]
    volumes:
      - console-db:/var/lib/postgresql/data
      - console-db-secrets:/run/secrets/paysaga:ro

  kafka:
    <<: *hardened
    image: apache/kafka:4.4.0
    attach: false
    networks: [bus]
    ports: ["127.0.0.1:${PAYSAGA_KAFKA_PORT:-9092}:9092"]
    environment: &kafka-environment
      CLUSTER_ID: cGF5c2FnYS1jbHVzdGVyMQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_LISTENERS: INTERNAL://:19092,EXTERNAL://:9092,CONTROLLER://:9093
      # INTERNAL for the containers, EXTERNAL for programs on this machine.
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:19092,EXTERNAL://127.0.0.1:${PAYSAGA_KAFKA_PORT:-9092}
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      # A missing topic is a mistake in the configuration and must show as one.
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_NUM_PARTITIONS: 12
      # Each thread wakes three times per second, also without requests.
      KAFKA_NUM_NETWORK_THREADS: 2
      KAFKA_NUM_IO_THREADS: 4
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: 1
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 8
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 4
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS: 4
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      # By default, an idle controller writes an empty record to disk twice per second.
      KAFKA_METADATA_MAX_IDLE_INTERVAL_MS: 0
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 4194304
      KAFKA_HEAP_OPTS: -Xmx320m -Xms320m
      # Warnings and errors go to the console. By default, the broker also writes hourly files and never deletes them.
      KAFKA_LOG4J_OPTS: -Dlog4j2.configurationFile=/etc/kafka/docker/tools-log4j2.yaml
      KAFKA_GC_LOG_OPTS: -Xlog:gc=off
      # The image has this folder, and it belongs to its user: so does a new volume there.
      LOG_DIR: /usr/logs
    volumes:
      - kafka:/var/lib/kafka/data
      # Written at every start. Volumes, since a tmpfs would belong to root.
      - kafka-config:/opt/kafka/config
      - kafka-logs:/usr/logs
    # The broker unpacks the libraries of snappy and zstd there, and runs them.
    tmpfs: ["/tmp:exec,mode=1777"]
    healthcheck: &kafka-healthcheck
      # A JVM for a probe would cost a second of processor time each.
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/9092"]
      interval: 60s
      start_interval: 2s
      timeout: 10s
      start_period: 240s
      retries: 2
    mem_limit: 768m
    stop_grace_period: 30s

  registry:
    <<: *hardened
    image: apicurio/apicurio-registry:3.3.3
    attach: false
    user: "1001:0"
    networks: [bus]
    ports: ["127.0.0.1:${PAYSAGA_REGISTRY_PORT:-8085}:8080"]
    environment:
      APICURIO_RULES_GLOBAL_COMPATIBILITY: FULL_TRANSITIVE
      # H2 would otherwise acknowledge a schema before it is on disk, and give its id to another one after a crash.
      APICURIO_DATASOURCE_URL: jdbc:h2:file:/data/registry;WRITE_DELAY=0
      QUARKUS_BANNER_ENABLED: "false"
      # The services check their schema ids every few seconds.
      QUARKUS_HTTP_ACCESS_LOG_ENABLED: "false"
      # The image chooses a collector itself, and a JVM that is told of two does not start.
      GC_CONTAINER_OPTIONS: -XX:+UseSerialGC
      JAVA_OPTS_APPEND: -Xmx256m -XX:TieredStopAtLevel=1
    volumes: ["registry:/data"]
    tmpfs: ["/tmp:mode=1777"]
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/9000; printf 'GET /health/ready HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3; read -r -t 8 _ status _ <&3; [ \"$$status\" = 200 ]"]
      interval: 60s
      start_interval: 2s
      timeout: 10s
      start_period: 240s
      retries: 2
    depends_on:
      prepare:
        condition: service_completed_successfully
    mem_limit: 640m
    stop_grace_period: 20s

  # Stands in for Stripe. To connect a merchant: ./paysaga sandbox --merchant acme
  sandbox:
    <<: *service
    image: paysaga/sandbox:0.9.0
    build: { context: ., args: { SERVICE: sandbox, CLASS_ARCHIVE: *class-archive } }
    # The URL is that of its pay pages in this machine's browser.
    command: ["0.0.0.0", "8080", "http://127.0.0.1:${PAYSAGA_SANDBOX_PORT:-8087}", "/data/journal"]
    networks: [provider]
    ports: ["127.0.0.1:${PAYSAGA_SANDBOX_PORT:-8087}:8080"]
    environment: { JDK_JAVA_OPTIONS: "-XX:TieredStopAtLevel=1" }
    volumes: ["sandbox:/data"]
    healthcheck: *listens
    depends_on:
      prepare:
        condition: service_completed_successfully

  order:
    <<: *service
    image: paysaga/order:0.9.0
    build: { context: ., args: { SERVICE: order, CLASS_ARCHIVE: *class-archive } }
    networks: [bus, order-data, merchant]
    ports:
      - "127.0.0.1:${PAYSAGA_ORDER_PORT:-8081}:8080"
      - "127.0.0.1:${PAYSAGA_ORDER_MANAGEMENT_PORT:-9081}:9080"
    environment:
      <<: *service-environment
      SPRING_DATASOURCE_URL: jdbc:postgresql://order-db:5432/paysaga_order
      SPRING_DATASOURCE_USERNAME: order_app
      SAGA_RELAY_USERNAME: order_relay
      PAYSAGA_WEBHOOKS_ALLOW: *webhook-networks
      ORDER_REQUESTS_CHANGES: ${ORDER_REQUESTS_CHANGES:-true}
      # As with ./paysaga demo: long enough to kill a service, look around, and still see the order paid.
      ORDER_DEADLINES_UNCONFIRMED: ${ORDER_DEADLINES_UNCONFIRMED:-5m}
      ORDER_DEADLINES_CARD_START: ${ORDER_DEADLINES_CARD_START:-5m}
      # Its port is the merchant API's one address.
      ORDER_GATEWAY_INVENTORY_URL: http://inventory:8080
      ORDER_GATEWAY_ACCOUNT_URL: http://account:8080
      ORDER_GATEWAY_NOTIFICATION_URL: http://notification:8080
    volumes: ["order-secrets:/run/secrets/paysaga:ro"]
    depends_on:
      order-db: { condition: service_healthy }
      kafka: { condition: service_healthy }
      registry: { condition: service_healthy }

  inventory:
    <<: *service
    image: paysaga/inventory:0.9.0
    build: { context: ., args: { SERVICE: inventory, CLASS_ARCHIVE: *class-archive } }
    networks: [bus, inventory-data]
    ports:
      - "127.0.0.1:${PAYSAGA_INVENTORY_PORT:-8082}:8080"
      - "127.0.0.1:${PAYSAGA_INVENTORY_MANAGEMENT_PORT:-9082}:9080"
    environment:
      <<: *service-environment
      SPRING_DATASOURCE_URL: jdbc:postgresql://inventory-db:5432/paysaga_inventory
      SPRING_DATASOURCE_USERNAME: inventory_app
      SAGA_RELAY_USERNAME: inventory_relay
      SAGA_WEB_APIKEYURLS: http://order:8080
    volumes: ["inventory-secrets:/run/secrets/paysaga:ro"]
    depends_on:
      inventory-db: { condition: service_healthy }
      kafka: { condition: service_healthy }
      registry: { condition: service_healthy }

  account:
    <<: *service
    image: paysaga/account:0.9.0
    build: { context: ., args: { SERVICE: account, CLASS_ARCHIVE: *class-archive } }
    networks: [bus, account-data, provider]
    ports:
      - "127.0.0.1:${PAYSAGA_ACCOUNT_PORT:-8083}:8080"
      - "127.0.0.1:${PAYSAGA_ACCOUNT_MANAGEMENT_PORT:-9083}:9080"
    environment:
      <<: *service-environment
      SPRING_DATASOURCE_URL: jdbc:postgresql://account-db:5432/paysaga_account
      SPRING_DATASOURCE_USERNAME: account_app
      SAGA_RELAY_USERNAME: account_relay
      SAGA_WEB_APIKEYURLS: http://order:8080
      ACCOUNT_STRIPE_API_BASE: ${ACCOUNT_STRIPE_API_BASE-http://sandbox:8080}
      ACCOUNT_CARDS_BASEURL: ${ACCOUNT_CARDS_BASEURL-http://account:8080}
      ACCOUNT_CARDS_LIVE: ${ACCOUNT_CARDS_LIVE:-false}
      ACCOUNT_CARDS_KEY_FILE: /run/secrets/paysaga/provider-keys
    volumes: ["account-secrets:/run/secrets/paysaga:ro"]
    depends_on:
      account-db: { condition: service_healthy }
      kafka: { condition: service_healthy }
      registry: { condition: service_healthy }

  notification:
    <<: *service
    image: paysaga/notification:0.9.0
    build: { context: ., args: { SERVICE: notification, CLASS_ARCHIVE: *class-archive } }
    networks: [bus, notification-data, merchant]
    ports:
      - "127.0.0.1:${PAYSAGA_NOTIFICATION_PORT:-8084}:8080"
      - "127.0.0.1:${PAYSAGA_NOTIFICATION_MANAGEMENT_PORT:-9084}:9080"
    environment:
      <<: *service-environment
      SPRING_DATASOURCE_URL: jdbc:postgresql://notification-db:5432/paysaga_notification
      SPRING_DATASOURCE_USERNAME: notification_app
      SAGA_RELAY_USERNAME: notification_relay
      SAGA_WEB_APIKEYURLS: http://order:8080
      PAYSAGA_WEBHOOKS_KEY_FILE: /run/secrets/paysaga/webhook-keys
      PAYSAGA_WEBHOOKS_ALLOW: *webhook-networks
    volumes: ["notification-secrets:/run/secrets/paysaga:ro"]
    depends_on:
      notification-db: { condition: service_healthy }
      kafka: { condition: service_healthy }
      registry: { condition: service_healthy }

  # Takes no part in any saga: it reads what is published and what the services state, and compares.
  console:
    <<: *service
    image: paysaga/console:0.9.0
    build: { context: ., args: { SERVICE: console, CLASS_ARCHIVE: *class-archive } }
    networks: [bus, console-data]
    ports:
      - "127.0.0.1:${PAYSAGA_CONSOLE_PORT:-8080}:8080"
      - "127.0.0.1:${PAYSAGA_CONSOLE_MANAGEMENT_PORT:-9080}:9080"
    environment:
      <<: *service-environment
      SPRING_DATASOURCE_URL: jdbc:postgresql://console-db:5432/paysaga_console
      SPRING_DATASOURCE_USERNAME: console_app
      SAGA_RELAY_USERNAME: console_relay
      PAYSAGA_RECONCILIATION_SERVICES_ORDER: http://order:8080/
      PAYSAGA_RECONCILIATION_SERVICES_INVENTORY: http://inventory:8080/
      PAYSAGA_RECONCILIATION_SERVICES_ACCOUNT: http://account:8080/
      PAYSAGA_RECONCILIATION_SERVICES_NOTIFICATION: http://notification:8080/
      PAYSAGA_CONSOLE_INSTANCES_ORDER: http://order:9080/
      PAYSAGA_CONSOLE_INSTANCES_INVENTORY: http://inventory:9080/
      PAYSAGA_CONSOLE_INSTANCES_ACCOUNT: http://account:9080/
      PAYSAGA_CONSOLE_INSTANCES_NOTIFICATION: http://notification:9080/
      # A service of your own, while it runs: see docs/starter/add-a-service.md.
      PAYSAGA_CONSOLE_GUEST_URL: http://guest.paysaga.internal:8080/
      PAYSAGA_CONSOLE_GUEST_MANAGEMENTURL: http://guest.paysaga.internal:9080/
      PAYSAGA_CONSOLE_GUEST_TOPICS: .+
      PAYSAGA_RECONCILIATION_SIGNING_KEY: /run/secrets/signing/private.pem
      PAYSAGA_CONSOLE_PUBLICURL: "http://localhost:${PAYSAGA_CONSOLE_PORT:-8080}"
      PAYSAGA_CONSOLE_APIURL: "http://127.0.0.1:${PAYSAGA_ORDER_PORT:-8081}"
      PAYSAGA_CONSOLE_TRACEURL: "http://127.0.0.1:${PAYSAGA_JAEGER_PORT:-16686}/trace/{traceId}"
      PAYSAGA_CONSOLE_COMPOSEDEMO: "true"
    volumes:
      - console-secrets:/run/secrets/paysaga:ro
      - console-key:/run/secrets/signing:ro
    depends_on:
      console-db: { condition: service_healthy }
      kafka: { condition: service_healthy }
      registry: { condition: service_healthy }

  # The sample shop. It seeds the merchant acme, and signs any visitor in to the console: for this machine only.
  shop:
    <<: *service
    image: paysaga/shop:0.9.0
    build: { context: ., args: { SERVICE: shop, CLASS_ARCHIVE: *class-archive } }
    networks: [merchant, provider]
    ports: ["127.0.0.1:${PAYSAGA_SHOP_PORT:-8088}:8080"]
    environment:
      JDK_JAVA_OPTIONS: -XX:TieredStopAtLevel=1 -Xmx48m
      PAYSAGA_URL: http://order:8080
      SHOP_ADDRESS: 0.0.0.0
      SHOP_PORT: 8080
      SHOP_URL: http://127.0.0.1:${PAYSAGA_SHOP_PORT:-8088}
      SHOP_DATA: /data
      DEMO_SIGNING_KEY: /run/secrets/signing/private.pem
      DEMO_API_URL: http://127.0.0.1:${PAYSAGA_ORDER_PORT:-8081}
      DEMO_CONSOLE_URL: http://127.0.0.1:${PAYSAGA_CONSOLE_PORT:-8080}
      DEMO_SANDBOX_URL: http://sandbox:8080
      DEMO_CALLBACK_URL: http://account:8080
      DEMO_WEBHOOK_URL: http://shop:8080/webhooks
      ACCOUNT_STRIPE_API_BASE: ${ACCOUNT_STRIPE_API_BASE-http://sandbox:8080}
      ACCOUNT_CARDS_LIVE: ${ACCOUNT_CARDS_LIVE:-false}
    volumes:
      - shop:/data
      - console-key:/run/secrets/signing:ro
    healthcheck: *listens
    mem_limit: 256m
    depends_on: &all-services
      order: { condition: service_healthy }
      inventory: { condition: service_healthy }
      account: { condition: service_healthy }
      notification: { condition: service_healthy }
      console: { condition: service_healthy }
      sandbox: { condition: service_healthy }

  # Prints one line per event, and the addresses. At the first start with the shop, it places two orders. It takes no part in any saga.
  saga:
    <<: *command-line
    pull_policy: build
    command:
      - narrate
      - --shop=http://127.0.0.1:${PAYSAGA_SHOP_PORT:-8088}
      - --console=http://127.0.0.1:${PAYSAGA_CONSOLE_PORT:-8080}
      - --api=http://127.0.0.1:${PAYSAGA_ORDER_PORT:-8081}
    networks: [bus, merchant]
    # The limit leaves room for a second command, such as "traffic".
    environment: { PAYSAGA_IN_CONTAINER: "yes", PAYSAGA_HEAP_PERCENT: 25 }
    mem_limit: 384m
    volumes: ["cli-secrets:/state/secrets:ro"]
    tmpfs: ["/tmp:exec,mode=1777"]
    depends_on:
      <<: *all-services
      shop: { condition: service_healthy }

  # The command line, for "docker compose run".
  paysaga:
    <<: *command-line
    profiles: [commands]
    pull_policy: never
    restart: "no"
    # Only root is sure to be able to read ./examples: a clone may belong to its user alone.
    user: "0:0"
    cap_add: [DAC_OVERRIDE]
    networks: [bus, order-data, inventory-data, account-data, notification-data, console-data]
    environment: { PAYSAGA_IN_CONTAINER: "yes" }
    # /tmp is on disk, because reconcile sorts there.
    volumes: ["cli-secrets:/state/secrets:ro", "./examples:/opt/paysaga/examples:ro,z", /tmp]
    # The output can contain a key or a one-time link.
    logging: { driver: none }
    mem_limit: 768m

  # Keeps the latest traces in memory. Its default of 100,000 would exceed the memory limit.
  jaeger:
    <<: *hardened
    image: jaegertracing/jaeger:2.10.0
    attach: false
    command: ["--set=extensions.jaeger_storage.backends.some_storage.memory.max_traces=5000"]
    environment:
      GOMEMLIMIT: 400MiB
    profiles: [observability]
    networks: [bus]
    ports: ["127.0.0.1:${PAYSAGA_JAEGER_PORT:-16686}:16686"]
    tmpfs: [/tmp]
    mem_limit: 512m

  prometheus:
    <<: *hardened
    image: prom/prometheus:v3.13.5
    attach: false
    profiles: [observability]
    networks: [bus]
    ports: ["127.0.0.1:${PAYSAGA_PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - prometheus-settings:/etc/prometheus:ro
      - prometheus:/prometheus
    depends_on:
      prepare:
        condition: service_completed_successfully
    healthcheck:
      test: ["CMD", "promtool", "check", "ready"]
      interval: 60s
      start_interval: 2s
      timeout: 10s
      start_period: 120s
      retries: 2
    mem_limit: 512m

  grafana:
    <<: *hardened
    image: grafana/grafana:12.4.15
    attach: false
    profiles: [observability]
    networks: [bus]
    ports: ["127.0.0.1:${PAYSAGA_GRAFANA_PORT:-3000}:3000"]
    environment:
      # Docker passes its proxy to each container, but the health check and Prometheus are local.
      http_proxy: ""
      HTTP_PROXY: ""
      # It listens on this machine only, and may only be looked at.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    volumes:
      - grafana-settings:/etc/grafana/provisioning:ro
      - grafana:/var/lib/grafana
    depends_on:
      prepare:
        condition: service_completed_successfully
    tmpfs: [/tmp]
    healthcheck:
      test: ["CMD", "wget", "--quiet", "--spider", "http://127.0.0.1:3000/api/health"]
      interval: 60s
      start_interval: 2s
      timeout: 10s
      start_period: 120s
      retries: 2
    mem_limit: 384m

networks:
  bus: {}
  provider: {}
  merchant: {}
  order-data: {}
  inventory-data: {}
  account-data: {}
  notification-data: {}
  console-data: {}

volumes:
  order-db: {}
  order-secrets: {}
  order-db-secrets: {}
  inventory-db: {}
  inventory-secrets: {}
  inventory-db-secrets: {}
  account-db: {}
  account-secrets: {}
  account-db-secrets: {}
  notification-db: {}
  notification-secrets: {}
  notification-db-secrets: {}
  console-db: {}
  console-secrets: {}
  console-db-secrets: {}
  console-key: {}
  cli-secrets: {}
  kafka: {}
  kafka-config: {}
  kafka-logs: {}
  registry: {}
  sandbox: {}
  shop: {}
  prometheus: {}
  prometheus-settings: {}
  grafana: {}
  grafana-settings: {}
