apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: paysaga
  namespace: paysaga
spec:
  kafka:
    listeners:
      - name: tls
        port: 9093
        type: internal
        tls: true
        authentication:
          type: scram-sha-512
        networkPolicyPeers:
          - podSelector:
              matchLabels:
                app.kubernetes.io/part-of: paysaga
    authorization:
      type: simple
    config:
      # The services create their topics.
      auto.create.topics.enable: false
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      # For SAGA_TAKEOVER_QUICK.
      group.min.session.timeout.ms: 2000
  entityOperator:
    userOperator:
      secretPrefix: kafka-
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: node
  namespace: paysaga
  labels:
    strimzi.io/cluster: paysaga
spec:
  replicas: 3
  roles: [controller, broker]
  resources:
    requests: { cpu: 500m, memory: 2Gi }
    limits: { memory: 2Gi }
  storage:
    type: jbod
    volumes:
      - { id: 0, type: persistent-claim, size: 100Gi, kraftMetadata: shared }
  template:
    pod:
      # One failed machine must not take two replicas of a partition.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  strimzi.io/name: paysaga-kafka
