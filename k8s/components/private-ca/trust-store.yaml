apiVersion: apps/v1
kind: Deployment
metadata:
  name: any
spec:
  template:
    spec:
      initContainers:
        - name: trust-store
          # All services' images have the same JVM.
          image: paysaga/order:0.9.0
          command: [bash, /script/trust-store.sh]
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: trust-store-script, mountPath: /script, readOnly: true }
            - { name: private-ca, mountPath: /private-ca, readOnly: true }
            - { name: trust-store, mountPath: /trust-store }
      containers:
        - name: service
          env:
            # The store holds no secret. "changeit" is the JDK's password for it.
            # This replaces the variable of the production overlay, and so repeats its options.
            - name: JAVA_TOOL_OPTIONS
              value: -XX:InitialRAMPercentage=30 -XX:+UseTransparentHugePages -Djavax.net.ssl.trustStore=/etc/ssl/trust-store/cacerts -Djavax.net.ssl.trustStorePassword=changeit
          volumeMounts:
            - { name: trust-store, mountPath: /etc/ssl/trust-store, readOnly: true }
      volumes:
        - { name: trust-store-script, configMap: { name: trust-store } }
        - { name: private-ca, configMap: { name: private-ca } }
        - { name: trust-store, emptyDir: { sizeLimit: 8Mi } }
