# For ServerUpgradeIT: the data lies on a small file system, and the provider and the backup storage outlive the server.
services:
  account:
    networks: [outside]
    environment:
      ACCOUNT_STRIPE_API_BASE: http://sandbox:8080
      ACCOUNT_CARDS_BASEURL: http://order:8090
  order:
    networks: [outside]
  cli:
    networks: [outside]
  backup:
    networks: [outside]

networks:
  outside: { external: true, name: paysaga-test-outside }

volumes:
  order-db: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/order-db" } }
  inventory-db: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/inventory-db" } }
  account-db: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/account-db" } }
  notification-db: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/notification-db" } }
  console-db: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/console-db" } }
  kafka: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/kafka" } }
  disk: { driver_opts: { type: none, o: bind, device: "${SMALL_DISK}/disk" } }
