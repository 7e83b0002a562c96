# Runs this service in containers beside Paysaga's, after "docker compose up --wait" there:
#   mvn package && PAYSAGA_STATE=/path/to/paysaga/.paysaga docker compose up --build --wait
# Set PAYSAGA_PROJECT if Paysaga's Compose project has another name.
services:
  database:
    image: postgres:17
    command: [postgres, -cwal_level=logical, -cmax_slot_wal_keep_size=1GB]
    environment:
      POSTGRES_USER: shipping
      # The database has no port outside this file's own network. Elsewhere give it a password.
      POSTGRES_HOST_AUTH_METHOD: trust
    volumes: [database:/var/lib/postgresql/data]
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, shipping]
      interval: 2s
      retries: 60

  service:
    build: .
    # May read the public key, which belongs to the user who started Paysaga.
    user: "0:0"
    networks:
      default: {}
      # Paysaga's console looks for the service under this name, at the ports 8080 and 9080.
      paysaga: { aliases: [guest.paysaga.internal] }
    ports: ["127.0.0.1:${SERVER_PORT:-${PAYSAGA_GUEST_PORT:-8090}}:8080"]
    environment:
      # The stand-in makes up parcel numbers.
      CARRIER_URL: ${CARRIER_URL:-stand-in}
      MANAGEMENT_SERVER_PORT: 9080
      SPRING_DATASOURCE_URL: jdbc:postgresql://database:5432/shipping
      SPRING_DATASOURCE_USERNAME: shipping
      SAGA_RELAY_USERNAME: shipping
      SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:19092
      SAGA_SCHEMA_REGISTRY_URL: http://registry:8080/apis/ccompat/v7
      SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLIC_KEY_LOCATION: file:/keys/jwt-public.pem
    volumes: ["${PAYSAGA_STATE:?names the folder in which Paysaga keeps its secrets}/secrets/jwt-public.pem:/keys/jwt-public.pem:ro"]
    # Makes "up --wait" wait for the first start: orders that are paid before it are not shipped.
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8080"]
      interval: 2s
      start_period: 240s
    depends_on:
      database: { condition: service_healthy }

networks:
  paysaga:
    name: ${PAYSAGA_PROJECT:-paysaga}_bus
    external: true

volumes:
  database:
