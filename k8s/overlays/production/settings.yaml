# Merged into the ConfigMap of the base.
apiVersion: v1
kind: ConfigMap
metadata:
  name: paysaga
  namespace: paysaga
data:
  SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka.example.com:9093
  SPRING_KAFKA_SECURITY_PROTOCOL: SASL_SSL
  SPRING_KAFKA_PROPERTIES_SASL_MECHANISM: SCRAM-SHA-512
  SAGA_SCHEMA_REGISTRY_URL: https://registry.example.com/apis/ccompat/v7
  # At least three brokers, of which two must have what was acknowledged (min.insync.replicas=2 is the brokers' setting).
  SAGA_REPLICATION_FACTOR: "3"
  # Tokens are checked with the keys of your issuer.
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUER_URI: https://login.example.com
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_JWK_SET_URI: https://login.example.com/.well-known/jwks.json
  # Tokens that the issuer made for other APIs are refused.
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES: paysaga
  # The images use the optimizing compiler. Put your own JVM options in JDK_JAVA_OPTIONS, which overrides these.
  JAVA_TOOL_OPTIONS: -XX:InitialRAMPercentage=30 -XX:+UseTransparentHugePages
  # The gateway terminates TLS and sets X-Forwarded-Proto.
  SERVER_FORWARD_HEADERS_STRATEGY: native
  # Operators need this scope, besides ops, for every action that can move money.
  SAGA_OPS_MONEYSCOPE: ops:money
  # What one operator may move without a second approval, within 24 hours, in all services together.
  # Add a line for each of your currencies: the others have the limit 0. See docs/operate/access.md.
  SAGA_OPS_APPROVALLIMITS_EUR: "1000.00"
  # https://api.stripe.com turns card payments on. Live keys also need ACCOUNT_CARDS_LIVE: see docs/integrate/cards.md.
  ACCOUNT_STRIPE_API_BASE: ""
  ACCOUNT_CARDS_LIVE: "false"
