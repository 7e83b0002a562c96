# On top of docker-compose.yml: three brokers, and two of each service.
#
#   docker compose -f docker-compose.yml -f docker-compose.replicas.yml up --wait
#
# Start it on empty volumes: a cluster that was formed by one broker does not become one of three by itself.

x-broker: &broker
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 2
  KAFKA_GROUP_MIN_SESSION_TIMEOUT_MS: 2000

x-service: &service
  SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:19092,kafka-2:19092,kafka-3:19092
  SAGA_REPLICATION_FACTOR: 3
  SAGA_TAKEOVER_QUICK: ${SAGA_TAKEOVER_QUICK:-true}

x-other-service: &other-service
  <<: *service
  SAGA_WEB_APIKEYURLS: http://order:8080,http://order-2:8080

x-brokers-first: &brokers-first
  kafka-2: { condition: service_healthy }
  kafka-3: { condition: service_healthy }

services:
  kafka:
    environment: *broker

  kafka-2:
    extends: { file: docker-compose.yml, service: kafka }
    ports: !override ["127.0.0.1:${PAYSAGA_KAFKA_2_PORT:-9192}:9092"]
    environment:
      <<: *broker
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-2:19092,EXTERNAL://127.0.0.1:${PAYSAGA_KAFKA_2_PORT:-9192}
    volumes: !override ["kafka-2:/var/lib/kafka/data", "kafka-2-config:/opt/kafka/config", "kafka-2-logs:/usr/logs"]

  kafka-3:
    extends: { file: docker-compose.yml, service: kafka }
    ports: !override ["127.0.0.1:${PAYSAGA_KAFKA_3_PORT:-9292}:9092"]
    environment:
      <<: *broker
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-3:19092,EXTERNAL://127.0.0.1:${PAYSAGA_KAFKA_3_PORT:-9292}
    volumes: !override ["kafka-3:/var/lib/kafka/data", "kafka-3-config:/opt/kafka/config", "kafka-3-logs:/usr/logs"]

  order: { environment: *service, depends_on: *brokers-first }
  inventory: { environment: *other-service, depends_on: *brokers-first }
  account: { environment: *other-service, depends_on: *brokers-first }
  notification: { environment: *other-service, depends_on: *brokers-first }
  console: { environment: *service, depends_on: *brokers-first }

  order-2:
    extends: { file: docker-compose.yml, service: order }
    image: paysaga/order-2:0.9.0 # two builds at once cannot make the same image
    environment: *service
    ports: !override
      - "127.0.0.1:${PAYSAGA_ORDER_2_PORT:-8181}:8080"
      - "127.0.0.1:${PAYSAGA_ORDER_2_MANAGEMENT_PORT:-9181}:9080"
    depends_on: { <<: *brokers-first, order: { condition: service_healthy } }

  inventory-2:
    extends: { file: docker-compose.yml, service: inventory }
    image: paysaga/inventory-2:0.9.0
    environment: *other-service
    ports: !override
      - "127.0.0.1:${PAYSAGA_INVENTORY_2_PORT:-8182}:8080"
      - "127.0.0.1:${PAYSAGA_INVENTORY_2_MANAGEMENT_PORT:-9182}:9080"
    depends_on: { <<: *brokers-first, inventory: { condition: service_healthy } }

  account-2:
    extends: { file: docker-compose.yml, service: account }
    image: paysaga/account-2:0.9.0
    environment: *other-service
    ports: !override
      - "127.0.0.1:${PAYSAGA_ACCOUNT_2_PORT:-8183}:8080"
      - "127.0.0.1:${PAYSAGA_ACCOUNT_2_MANAGEMENT_PORT:-9183}:9080"
    depends_on: { <<: *brokers-first, account: { condition: service_healthy } }

  notification-2:
    extends: { file: docker-compose.yml, service: notification }
    image: paysaga/notification-2:0.9.0
    environment: *other-service
    ports: !override
      - "127.0.0.1:${PAYSAGA_NOTIFICATION_2_PORT:-8184}:8080"
      - "127.0.0.1:${PAYSAGA_NOTIFICATION_2_MANAGEMENT_PORT:-9184}:9080"
    depends_on: { <<: *brokers-first, notification: { condition: service_healthy } }

volumes:
  kafka-2: {}
  kafka-2-config: {}
  kafka-2-logs: {}
  kafka-3: {}
  kafka-3-config: {}
  kafka-3-logs: {}
