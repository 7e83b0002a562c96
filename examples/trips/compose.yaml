# docker compose -f examples/trips/compose.yaml up --build
# The passwords are for this machine only. README.md says what to try.
name: trips

x-service: &service
  environment:
    DATABASE_PASSWORD: example
    RELAY_PASSWORD: example
    SPRING_DATASOURCE_URL: jdbc:postgresql://postgres/$${spring.application.name}
    SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:19092
  depends_on:
    postgres: { condition: service_healthy }
    kafka: { condition: service_healthy }

services:
  trip:
    <<: *service
    build: { context: ../.., dockerfile: examples/trips/Dockerfile, args: { SERVICE: trip } }
    ports: ["127.0.0.1:8201:8080"]

  hotel:
    <<: *service
    build: { context: ../.., dockerfile: examples/trips/Dockerfile, args: { SERVICE: hotel } }

  car:
    <<: *service
    build: { context: ../.., dockerfile: examples/trips/Dockerfile, args: { SERVICE: car } }

  postgres:
    image: postgres:17
    attach: false
    command: [postgres, -c, wal_level=logical]
    environment:
      POSTGRES_PASSWORD: example
    configs:
      - { source: databases, target: /docker-entrypoint-initdb.d/databases.sql }
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1]
      interval: 2s
      start_period: 3m

  kafka:
    image: apache/kafka:4.4.0
    attach: false
    ports: ["127.0.0.1:8292:8292"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
      KAFKA_LISTENERS: CONTAINERS://:19092,HOST://:8292,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://kafka:19092,HOST://127.0.0.1:8292
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/19092"]
      interval: 2s
      start_period: 3m

configs:
  databases:
    content: |
      create role trip login password 'example';
      create role trip_relay login replication password 'example';
      create database trip owner trip;
      create role hotel login password 'example';
      create role hotel_relay login replication password 'example';
      create database hotel owner hotel;
      create role car login password 'example';
      create role car_relay login replication password 'example';
      create database car owner car;
