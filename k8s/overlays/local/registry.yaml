apiVersion: v1
kind: Service
metadata:
  name: registry
  namespace: paysaga
spec:
  selector:
    app.kubernetes.io/name: registry
  ports:
    - name: http
      port: 8080
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: registry
  namespace: paysaga
spec:
  serviceName: registry
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: registry
  template:
    metadata:
      labels:
        app.kubernetes.io/name: registry
        app.kubernetes.io/component: server
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        runAsGroup: 0
        fsGroup: 1001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: registry
          image: apicurio/apicurio-registry:3.3.3
          env:
            - { name: APICURIO_RULES_GLOBAL_COMPATIBILITY, value: FULL_TRANSITIVE }
            # H2 would otherwise acknowledge a schema before it is on disk, and give its id to another one after a crash.
            - { name: APICURIO_DATASOURCE_URL, value: "jdbc:h2:file:/data/registry;WRITE_DELAY=0" }
            # The services check their schema ids every few seconds.
            - { name: QUARKUS_HTTP_ACCESS_LOG_ENABLED, value: "false" }
            # The image chooses a collector itself, and a JVM that is told of two does not start.
            - { name: GC_CONTAINER_OPTIONS, value: "-XX:+UseSerialGC" }
            - { name: JAVA_OPTS_APPEND, value: -Xmx256m }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: management, containerPort: 9000 }
          startupProbe:
            httpGet: { path: /health/ready, port: management }
            periodSeconds: 3
            failureThreshold: 60
          readinessProbe:
            httpGet: { path: /health/ready, port: management }
            periodSeconds: 5
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
            limits:
              memory: 640Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
