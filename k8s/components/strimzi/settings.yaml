apiVersion: v1
kind: ConfigMap
metadata:
  name: paysaga
  namespace: paysaga
data:
  SAGA_TAKEOVER_QUICK: "true"
  SPRING_KAFKA_BOOTSTRAP_SERVERS: paysaga-kafka-bootstrap:9093
  SPRING_KAFKA_PROPERTIES_SSL_TRUSTSTORE_TYPE: PEM
  SPRING_KAFKA_PROPERTIES_SSL_TRUSTSTORE_LOCATION: /etc/ssl/kafka/ca.crt
