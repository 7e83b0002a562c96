apiVersion: v1
kind: Namespace
metadata:
  labels:
    pod-security.kubernetes.io/enforce: restricted
  name: paysaga
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
  name: account-service
  namespace: paysaga
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: console
    app.kubernetes.io/part-of: paysaga
  name: console-service
  namespace: paysaga
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
  name: inventory-service
  namespace: paysaga
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
  name: notification-service
  namespace: paysaga
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
  name: order-service
  namespace: paysaga
---
apiVersion: v1
data:
  ACCOUNT_CARDS_LIVE: "false"
  ACCOUNT_STRIPE_API_BASE: ""
  JAVA_TOOL_OPTIONS: -XX:InitialRAMPercentage=30 -XX:+UseTransparentHugePages
  SAGA_OPS_APPROVALLIMITS_EUR: "1000.00"
  SAGA_OPS_MONEYSCOPE: ops:money
  SAGA_REPLICATION_FACTOR: "3"
  SAGA_SCHEMA_REGISTRY_URL: https://registry.example.com/apis/ccompat/v7
  SERVER_FORWARD_HEADERS_STRATEGY: native
  SPRING_CONFIG_IMPORT: configtree:/run/secrets/paysaga/
  SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka.example.com:9093
  SPRING_KAFKA_PROPERTIES_SASL_MECHANISM: SCRAM-SHA-512
  SPRING_KAFKA_SECURITY_PROTOCOL: SASL_SSL
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES: paysaga
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUER_URI: https://login.example.com
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_JWK_SET_URI: https://login.example.com/.well-known/jwks.json
kind: ConfigMap
metadata:
  name: paysaga-f7t855bck2
  namespace: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
  name: account-replicas
  namespace: paysaga
spec:
  clusterIP: None
  ports:
  - name: management
    port: 9080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
  name: account-service
  namespace: paysaga
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: console
    app.kubernetes.io/part-of: paysaga
  name: console-replicas
  namespace: paysaga
spec:
  clusterIP: None
  ports:
  - name: management
    port: 9080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: console
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: console
    app.kubernetes.io/part-of: paysaga
  name: console-service
  namespace: paysaga
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app.kubernetes.io/name: console
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
  name: inventory-replicas
  namespace: paysaga
spec:
  clusterIP: None
  ports:
  - name: management
    port: 9080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
  name: inventory-service
  namespace: paysaga
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
  name: notification-replicas
  namespace: paysaga
spec:
  clusterIP: None
  ports:
  - name: management
    port: 9080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
  name: notification-service
  namespace: paysaga
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
  name: order-replicas
  namespace: paysaga
spec:
  clusterIP: None
  ports:
  - name: management
    port: 9080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
  name: order-service
  namespace: paysaga
spec:
  ports:
  - name: public
    port: 8090
    targetPort: public
  - name: http
    port: 80
    targetPort: http
  selector:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
  name: account-service
  namespace: paysaga
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: account
      app.kubernetes.io/part-of: paysaga
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      annotations:
        prometheus.io/path: /actuator/prometheus
        prometheus.io/port: "9080"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/name: account
        app.kubernetes.io/part-of: paysaga
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: account
                  app.kubernetes.io/part-of: paysaga
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: account
                  app.kubernetes.io/part-of: paysaga
              topologyKey: topology.kubernetes.io/zone
            weight: 50
      automountServiceAccountToken: false
      containers:
      - env:
        - name: SPRING_DATASOURCE_URL
          value: jdbc:postgresql://account-db.example.com:5432/paysaga_account?sslmode=verify-full&sslrootcert=/etc/ssl/paysaga/ca.crt
        - name: SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG
          valueFrom:
            secretKeyRef:
              key: account
              name: kafka-credentials
        - name: SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO
          valueFrom:
            secretKeyRef:
              key: user-info
              name: registry-credentials
              optional: true
        - name: SPRING_DATASOURCE_USERNAME
          value: account_app
        - name: SAGA_RELAY_USERNAME
          value: account_relay
        - name: SAGA_WEB_APIKEYURLS
          value: http://order-service
        - name: ACCOUNT_CARDS_KEY_FILE
          value: /run/secrets/paysaga/provider-keys
        envFrom:
        - configMapRef:
            name: paysaga-f7t855bck2
        image: paysaga/account:0.9.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 5
        name: service
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 9080
          name: management
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: management
          periodSeconds: 3
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: "1"
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
        volumeMounts:
        - mountPath: /etc/ssl/paysaga
          name: authorities
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/secrets/paysaga
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: account-service
      terminationGracePeriodSeconds: 40
      volumes:
      - configMap:
          name: authorities
        name: authorities
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: app-password
                path: spring.datasource.password
              - key: relay-password
                path: saga.relay.password
              name: account-database
          - secret:
              items:
              - key: keys
                path: provider-keys
              name: provider-keys
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: console
    app.kubernetes.io/part-of: paysaga
  name: console-service
  namespace: paysaga
spec:
  minReadySeconds: 10
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: console
      app.kubernetes.io/part-of: paysaga
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      annotations:
        prometheus.io/path: /actuator/prometheus
        prometheus.io/port: "9080"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/name: console
        app.kubernetes.io/part-of: paysaga
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: PAYSAGA_RECONCILIATION_TOKEN_FILE
          value: /run/secrets/console/token
        - name: SPRING_DATASOURCE_URL
          value: jdbc:postgresql://console-db.example.com:5432/paysaga_console?sslmode=verify-full&sslrootcert=/etc/ssl/paysaga/ca.crt
        - name: SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG
          valueFrom:
            secretKeyRef:
              key: console
              name: kafka-credentials
        - name: SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO
          valueFrom:
            secretKeyRef:
              key: user-info
              name: registry-credentials
              optional: true
        - name: SPRING_DATASOURCE_USERNAME
          value: console_app
        - name: SAGA_RELAY_USERNAME
          value: console_relay
        - name: PAYSAGA_RECONCILIATION_SERVICES_ORDER
          value: http://order-service/
        - name: PAYSAGA_RECONCILIATION_SERVICES_INVENTORY
          value: http://inventory-service/
        - name: PAYSAGA_RECONCILIATION_SERVICES_ACCOUNT
          value: http://account-service/
        - name: PAYSAGA_RECONCILIATION_SERVICES_NOTIFICATION
          value: http://notification-service/
        - name: PAYSAGA_CONSOLE_INSTANCES_ORDER
          value: http://order-replicas:9080/
        - name: PAYSAGA_CONSOLE_INSTANCES_INVENTORY
          value: http://inventory-replicas:9080/
        - name: PAYSAGA_CONSOLE_INSTANCES_ACCOUNT
          value: http://account-replicas:9080/
        - name: PAYSAGA_CONSOLE_INSTANCES_NOTIFICATION
          value: http://notification-replicas:9080/
        envFrom:
        - configMapRef:
            name: paysaga-f7t855bck2
        image: paysaga/console:0.9.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 5
        name: service
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 9080
          name: management
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: management
          periodSeconds: 3
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: "1"
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/console
          name: token
          readOnly: true
        - mountPath: /etc/ssl/paysaga
          name: authorities
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/secrets/paysaga
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: console-service
      terminationGracePeriodSeconds: 40
      volumes:
      - name: token
        secret:
          defaultMode: 288
          secretName: console-token
      - configMap:
          name: authorities
        name: authorities
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: app-password
                path: spring.datasource.password
              - key: relay-password
                path: saga.relay.password
              name: console-database
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
  name: inventory-service
  namespace: paysaga
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: inventory
      app.kubernetes.io/part-of: paysaga
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      annotations:
        prometheus.io/path: /actuator/prometheus
        prometheus.io/port: "9080"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/name: inventory
        app.kubernetes.io/part-of: paysaga
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: inventory
                  app.kubernetes.io/part-of: paysaga
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: inventory
                  app.kubernetes.io/part-of: paysaga
              topologyKey: topology.kubernetes.io/zone
            weight: 50
      automountServiceAccountToken: false
      containers:
      - env:
        - name: SPRING_DATASOURCE_URL
          value: jdbc:postgresql://inventory-db.example.com:5432/paysaga_inventory?sslmode=verify-full&sslrootcert=/etc/ssl/paysaga/ca.crt
        - name: SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG
          valueFrom:
            secretKeyRef:
              key: inventory
              name: kafka-credentials
        - name: SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO
          valueFrom:
            secretKeyRef:
              key: user-info
              name: registry-credentials
              optional: true
        - name: SPRING_DATASOURCE_USERNAME
          value: inventory_app
        - name: SAGA_RELAY_USERNAME
          value: inventory_relay
        - name: SAGA_WEB_APIKEYURLS
          value: http://order-service
        envFrom:
        - configMapRef:
            name: paysaga-f7t855bck2
        image: paysaga/inventory:0.9.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 5
        name: service
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 9080
          name: management
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: management
          periodSeconds: 3
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: "1"
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
        volumeMounts:
        - mountPath: /etc/ssl/paysaga
          name: authorities
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/secrets/paysaga
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: inventory-service
      terminationGracePeriodSeconds: 40
      volumes:
      - configMap:
          name: authorities
        name: authorities
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: app-password
                path: spring.datasource.password
              - key: relay-password
                path: saga.relay.password
              name: inventory-database
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
  name: notification-service
  namespace: paysaga
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: notification
      app.kubernetes.io/part-of: paysaga
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      annotations:
        prometheus.io/path: /actuator/prometheus
        prometheus.io/port: "9080"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/name: notification
        app.kubernetes.io/part-of: paysaga
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: notification
                  app.kubernetes.io/part-of: paysaga
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: notification
                  app.kubernetes.io/part-of: paysaga
              topologyKey: topology.kubernetes.io/zone
            weight: 50
      automountServiceAccountToken: false
      containers:
      - env:
        - name: SPRING_DATASOURCE_URL
          value: jdbc:postgresql://notification-db.example.com:5432/paysaga_notification?sslmode=verify-full&sslrootcert=/etc/ssl/paysaga/ca.crt
        - name: SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG
          valueFrom:
            secretKeyRef:
              key: notification
              name: kafka-credentials
        - name: SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO
          valueFrom:
            secretKeyRef:
              key: user-info
              name: registry-credentials
              optional: true
        - name: SPRING_DATASOURCE_USERNAME
          value: notification_app
        - name: SAGA_RELAY_USERNAME
          value: notification_relay
        - name: SAGA_WEB_APIKEYURLS
          value: http://order-service
        - name: PAYSAGA_WEBHOOKS_KEY_FILE
          value: /run/secrets/paysaga/webhook-keys
        envFrom:
        - configMapRef:
            name: paysaga-f7t855bck2
        image: paysaga/notification:0.9.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 5
        name: service
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 9080
          name: management
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: management
          periodSeconds: 3
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: "1"
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
        volumeMounts:
        - mountPath: /etc/ssl/paysaga
          name: authorities
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/secrets/paysaga
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: notification-service
      terminationGracePeriodSeconds: 40
      volumes:
      - configMap:
          name: authorities
        name: authorities
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: app-password
                path: spring.datasource.password
              - key: relay-password
                path: saga.relay.password
              name: notification-database
          - secret:
              items:
              - key: keys
                path: webhook-keys
              name: webhook-keys
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
  name: order-service
  namespace: paysaga
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: order
      app.kubernetes.io/part-of: paysaga
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      annotations:
        prometheus.io/path: /actuator/prometheus
        prometheus.io/port: "9080"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/name: order
        app.kubernetes.io/part-of: paysaga
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: order
                  app.kubernetes.io/part-of: paysaga
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: order
                  app.kubernetes.io/part-of: paysaga
              topologyKey: topology.kubernetes.io/zone
            weight: 50
      automountServiceAccountToken: false
      containers:
      - env:
        - name: ORDER_GATEWAY_PUBLICPORT
          value: "8090"
        - name: SPRING_DATASOURCE_URL
          value: jdbc:postgresql://order-db.example.com:5432/paysaga_order?sslmode=verify-full&sslrootcert=/etc/ssl/paysaga/ca.crt
        - name: SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG
          valueFrom:
            secretKeyRef:
              key: order
              name: kafka-credentials
        - name: SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO
          valueFrom:
            secretKeyRef:
              key: user-info
              name: registry-credentials
              optional: true
        - name: SPRING_DATASOURCE_USERNAME
          value: order_app
        - name: SAGA_RELAY_USERNAME
          value: order_relay
        - name: ORDER_GATEWAY_INVENTORY_URL
          value: http://inventory-service
        - name: ORDER_GATEWAY_ACCOUNT_URL
          value: http://account-service
        - name: ORDER_GATEWAY_NOTIFICATION_URL
          value: http://notification-service
        envFrom:
        - configMapRef:
            name: paysaga-f7t855bck2
        image: paysaga/order:0.9.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 5
        name: service
        ports:
        - containerPort: 8090
          name: public
        - containerPort: 8080
          name: http
        - containerPort: 9080
          name: management
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: management
          periodSeconds: 3
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: "1"
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
        volumeMounts:
        - mountPath: /etc/ssl/paysaga
          name: authorities
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/secrets/paysaga
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-service
      terminationGracePeriodSeconds: 40
      volumes:
      - configMap:
          name: authorities
        name: authorities
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: app-password
                path: spring.datasource.password
              - key: relay-password
                path: saga.relay.password
              name: order-database
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
  name: account-service
  namespace: paysaga
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: account
      app.kubernetes.io/part-of: paysaga
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
  name: inventory-service
  namespace: paysaga
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: inventory
      app.kubernetes.io/part-of: paysaga
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
  name: notification-service
  namespace: paysaga
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: notification
      app.kubernetes.io/part-of: paysaga
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
  name: order-service
  namespace: paysaga
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: order
      app.kubernetes.io/part-of: paysaga
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/name: account
    app.kubernetes.io/part-of: paysaga
  name: account-service
  namespace: paysaga
spec:
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 120
        type: Pods
        value: 1
      stabilizationWindowSeconds: 600
    scaleUp:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 2
      stabilizationWindowSeconds: 60
  maxReplicas: 12
  metrics:
  - external:
      metric:
        name: kafka_consumergroup_lag
        selector:
          matchLabels:
            consumergroup: account.forward
      target:
        averageValue: "1000"
        type: AverageValue
    type: External
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: account-service
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/name: inventory
    app.kubernetes.io/part-of: paysaga
  name: inventory-service
  namespace: paysaga
spec:
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 120
        type: Pods
        value: 1
      stabilizationWindowSeconds: 600
    scaleUp:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 2
      stabilizationWindowSeconds: 60
  maxReplicas: 12
  metrics:
  - external:
      metric:
        name: kafka_consumergroup_lag
        selector:
          matchLabels:
            consumergroup: inventory.forward
      target:
        averageValue: "1000"
        type: AverageValue
    type: External
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: inventory-service
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: paysaga
  name: notification-service
  namespace: paysaga
spec:
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 120
        type: Pods
        value: 1
      stabilizationWindowSeconds: 600
    scaleUp:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 2
      stabilizationWindowSeconds: 60
  maxReplicas: 12
  metrics:
  - external:
      metric:
        name: kafka_consumergroup_lag
        selector:
          matchLabels:
            consumergroup: notification.forward
      target:
        averageValue: "1000"
        type: AverageValue
    type: External
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: notification-service
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: paysaga
  name: order-service
  namespace: paysaga
spec:
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 120
        type: Pods
        value: 1
      stabilizationWindowSeconds: 600
    scaleUp:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 2
      stabilizationWindowSeconds: 60
  maxReplicas: 12
  metrics:
  - external:
      metric:
        name: kafka_consumergroup_lag
        selector:
          matchLabels:
            consumergroup: order.forward
      target:
        averageValue: "1000"
        type: AverageValue
    type: External
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: order-service
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: merchant-api
  namespace: paysaga
spec:
  rules:
  - host: payments.example.com
    http:
      paths:
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /docs
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /openapi.json
        pathType: ImplementationSpecific
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /.well-known/oauth-protected-resource
        pathType: ImplementationSpecific
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/orders
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/refunds
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/stock
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/reservations
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/accounts
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/payments
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/payer-erasures
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/provider-accounts
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/provider-callbacks
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/notifications
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/webhook-deliveries
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/webhook-endpoint
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/webhook-endpoints
        pathType: Prefix
      - backend:
          service:
            name: order-service
            port:
              name: public
        path: /v1/webhook-events
        pathType: Prefix
  tls:
  - hosts:
    - payments.example.com
    secretName: merchant-api-tls
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: api-key-lookups-in
  namespace: paysaga
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - inventory
          - account
          - notification
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: api-key-lookups-out
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 8080
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: order
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - inventory
      - account
      - notification
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: console-asks
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 8080
      protocol: TCP
    - port: 9080
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - order
          - inventory
          - account
          - notification
  podSelector:
    matchLabels:
      app.kubernetes.io/name: console
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: paysaga
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: forwarded-by-order
  namespace: paysaga
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: order
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - inventory
      - account
      - notification
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mail-out
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 25
      protocol: TCP
    - port: 465
      protocol: TCP
    - port: 587
      protocol: TCP
    to:
    - ipBlock:
        cidr: 192.0.2.192/26
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
    - ipBlock:
        cidr: 169.254.20.10/32
    - ipBlock:
        cidr: 169.254.169.254/32
  - ports:
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: openshift-dns
  podSelector: {}
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-forwards
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 8080
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - inventory
          - account
          - notification
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: provider-out
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 100.64.0.0/10
        - 169.254.0.0/16
        - 172.16.0.0/12
        - 192.168.0.0/16
  podSelector:
    matchLabels:
      app.kubernetes.io/name: account
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services-to-servers
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - ipBlock:
        cidr: 192.0.2.0/26
  - ports:
    - port: 9093
      protocol: TCP
    to:
    - ipBlock:
        cidr: 192.0.2.64/26
  - ports:
    - port: 443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 192.0.2.128/26
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: paysaga
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: statements
  namespace: paysaga
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: console
    ports:
    - port: 8080
      protocol: TCP
    - port: 9080
      protocol: TCP
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - order
      - inventory
      - account
      - notification
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-public-port
  namespace: paysaga
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          paysaga.dev/role: gateway
    ports:
    - port: 8090
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-services
  namespace: paysaga
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          paysaga.dev/role: gateway
    ports:
    - port: 8080
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          paysaga.dev/role: monitoring
    ports:
    - port: 9080
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: paysaga
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: webhooks-out
  namespace: paysaga
spec:
  egress:
  - ports:
    - port: 443
      protocol: TCP
    - endPort: 65535
      port: 1024
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 0.0.0.0/8
        - 10.0.0.0/8
        - 100.64.0.0/10
        - 127.0.0.0/8
        - 168.63.129.16/32
        - 169.254.0.0/16
        - 172.16.0.0/12
        - 192.0.0.0/24
        - 192.0.2.0/24
        - 192.88.99.0/24
        - 192.168.0.0/16
        - 198.18.0.0/15
        - 198.51.100.0/24
        - 203.0.113.0/24
        - 224.0.0.0/4
        - 240.0.0.0/4
    - ipBlock:
        cidr: 2000::/3
        except:
        - 2001::/23
        - 2001:db8::/32
        - 2002::/16
        - 3fff::/20
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification
  policyTypes:
  - Egress
