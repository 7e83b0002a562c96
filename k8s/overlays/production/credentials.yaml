# Every service: whom it trusts, and what it needs.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: any
spec:
  template:
    spec:
      containers:
        - name: service
          env:
            - name: SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO
              valueFrom:
                secretKeyRef:
                  name: registry-credentials
                  key: user-info
                  optional: true
          resources:
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              memory: 1Gi
          volumeMounts:
            - name: authorities
              mountPath: /etc/ssl/paysaga
              readOnly: true
      volumes:
        - name: authorities
          configMap:
            name: authorities
