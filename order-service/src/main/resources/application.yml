spring:
  application.name: order
  main.banner-mode: off
  threads.virtual.enabled: true
  # The 20 s after SIGTERM: 6 s for events in progress, then these 10 s for requests in progress, then 3 s for the relay.
  lifecycle.timeout-per-shutdown-phase: 10s
  datasource:
    url: jdbc:postgresql://127.0.0.1:5433/paysaga_order
    username: order_app
    hikari:
      maximum-pool-size: 16
      minimum-idle: 4

server:
  port: 8081
  shutdown: graceful

management:
  server.port: 9081
  endpoints.web.exposure.include: health,info,prometheus,compensations
  endpoint.compensations.access: unrestricted
  # The console counts restarts by the process's start time.
  info.process.enabled: true
  endpoint.health.probes.enabled: true
  endpoint.health.group.readiness.include: readinessState,peerAccess
  # The benchmark's yardstick runs with these settings, but without messaging and so without peerAccess.
  endpoint.health.validate-group-membership: false
  # Shows why a component is down. Only operators reach this port.
  endpoint.health.show-details: always

saga:
  recovery:
    advice: Or give them up with ./paysaga accept-loss (see docs/operate/recovery.md). A local stack starts afresh with ./paysaga up --fresh.
  database:
    read-committed: true
  admission:
    unknown-types: park
  web:
    refuse-unknown-parameters: true
    times-with-microseconds: true
    open-paths: ["/v3/api-docs/**", /openapi.json, "/docs/**"]
  # A new key must not be stored with its response, and a search changes nothing.
  idempotency.excluded-paths: [/v1/api-keys, /v1/order-searches]
  # order.requests and ops.commands are written by other systems, ops.events by every service. This service creates them.
  produces: [order.events, order.compensations, order.requests, ops.commands, ops.events]

# Kafka's clients log each connection, assignment and seek.
logging.level.org.apache.kafka: warn
