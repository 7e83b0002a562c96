spring:
  application.name: notification
  main.banner-mode: off
  threads.virtual.enabled: true
  # Of the 20 s after SIGTERM: events in hand have 6, then requests in hand these, then the relay 3.
  lifecycle.timeout-per-shutdown-phase: 10s
  # E-mails are sent only if spring.mail.host is set.
  mail.properties.mail.smtp: &mail-timeouts
    connectiontimeout: 5000
    timeout: 10000
    writetimeout: 10000
  mail.properties.mail.smtps: *mail-timeouts
  datasource:
    url: jdbc:postgresql://127.0.0.1:5436/paysaga_notification
    username: notification_app
    hikari:
      maximum-pool-size: 10
      minimum-idle: 2

server:
  port: 8084
  shutdown: graceful

management:
  server.port: 9084
  endpoints.web.exposure.include: health,info,prometheus,compensations
  endpoint.compensations.access: unrestricted
  # The console counts restarts by the process's start time.
  info.process.enabled: true
  endpoint.health.probes.enabled: true
  endpoint.health.group.readiness.include: readinessState,peerAccess
  # A mail server that is away must not take the service away, too.
  health.mail.enabled: false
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
  # A stored response would hold the signing secret.
  idempotency.excluded-paths: ["/v1/merchants/*/webhook-endpoints", /v1/access-revocations]
  produces: [ops.events]

# Kafka's clients log each connection, assignment and seek.
logging.level.org.apache.kafka: warn
