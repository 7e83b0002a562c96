spring:
  application.name: account
  main.banner-mode: off
  threads.virtual.enabled: true
  # Of the 20 s after SIGTERM: events in hand have 6, then requests in hand these, then the relay 3.
  lifecycle.timeout-per-shutdown-phase: 10s
  # An import streams its parts; no other route takes any.
  servlet.multipart.enabled: false
  datasource:
    url: jdbc:postgresql://127.0.0.1:5435/paysaga_account
    username: account_app
    hikari:
      maximum-pool-size: 10
      minimum-idle: 2

server:
  port: 8083
  shutdown: graceful

management:
  server.port: 9083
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
    max-body-by-path:
      "[/v1/statement-sources/*/imports]": 64MB
    # A callback is authenticated by its provider's signature. The gateway forwards nothing under /internal.
    open-paths: ["/v3/api-docs/**", "/v1/provider-callbacks/*", /internal/suspended-merchants]
  idempotency.excluded-paths: ["/v1/provider-callbacks/*", "/v1/provider-accounts/**", "/v1/statement-sources/**", "/v1/statement-lines/**", /v1/invoice-searches, /v1/payer-searches, /v1/payer-erasures]
  produces: [account.events, account.compensations, ops.events]

# Kafka's clients log each connection, assignment and seek.
logging.level.org.apache.kafka: warn
