# The merchants' base URL. It leads to the port of order-service that refuses operators' tokens, and lists only the merchants' paths.
# Provider callbacks are signed, so the ingress controller must pass their bodies unchanged.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: merchant-api
  namespace: paysaga
spec:
  tls:
    - hosts: [payments.example.com]
      secretName: merchant-api-tls
  rules:
    - host: payments.example.com
      http:
        paths:
          - path: /docs
            pathType: Prefix
            backend: &order
              service:
                name: order-service
                port: { name: public }
          # Some controllers reject a dot in other path types.
          - { path: /openapi.json, pathType: ImplementationSpecific, backend: *order }
          - { path: /.well-known/oauth-protected-resource, pathType: ImplementationSpecific, backend: *order }
          - { path: /v1/orders, pathType: Prefix, backend: *order }
          - { path: /v1/refunds, pathType: Prefix, backend: *order }
          - { path: /v1/stock, pathType: Prefix, backend: *order }
          - { path: /v1/reservations, pathType: Prefix, backend: *order }
          - { path: /v1/accounts, pathType: Prefix, backend: *order }
          - { path: /v1/payments, pathType: Prefix, backend: *order }
          - { path: /v1/payer-erasures, pathType: Prefix, backend: *order }
          - { path: /v1/provider-accounts, pathType: Prefix, backend: *order }
          - { path: /v1/provider-callbacks, pathType: Prefix, backend: *order }
          - { path: /v1/notifications, pathType: Prefix, backend: *order }
          - { path: /v1/webhook-deliveries, pathType: Prefix, backend: *order }
          - { path: /v1/webhook-endpoint, pathType: Prefix, backend: *order }
          - { path: /v1/webhook-endpoints, pathType: Prefix, backend: *order }
          - { path: /v1/webhook-events, pathType: Prefix, backend: *order }
