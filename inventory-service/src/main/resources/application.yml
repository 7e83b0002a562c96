spring:
  application.name: inventory
  main.banner-mode: off
  threads.virtual.enabled: true
  # Of the 20 s after SIGTERM: events in hand have 6, then requests in hand these, then the relay 3.
  lifecycle.timeout-per-shutdown-phase: 10s
  datasource:
    url: jdbc:postgresql://127.0.0.1:5434/paysaga_inventory
    username: inventory_app
    hikari:
      maximum-pool-size: 10
      minimum-idle: 2

server:
  port: 8082
  shutdown: graceful

management:
  server.port: 9082
  endpoints.web.exposure.include: health,info,prometheus,compensations
  endpoint.compensations.access: unrestricted
  # The console counts restarts by the process's start time.
  info.process.enabled: true
  endpoint.health.probes.enabled: true
  endpoint.health.group.readiness.include: readinessState,peerAccess
  # Says why something is down. The port is the operators' own.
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
  produces: [inventory.events, inventory.compensations, ops.events]

# Kafka's clients log each connection, assignment and seek.
logging.level.org.apache.kafka: warn
