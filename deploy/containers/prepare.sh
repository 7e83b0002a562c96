#!/usr/bin/env bash
# Gives each container its settings and the secrets that it needs, readable by no other. secrets.sh makes or recovers the secrets.
#
#   /containers       this folder of the repository; its owner also owns the secrets
#   /monitoring       deploy/monitoring of the repository
#   /state            .paysaga of the repository: the same secrets serve the embedded stack and the command line
#   /give/NAME        a volume for each container
#   /data/registry    the registry's database, to be written by its user
#   /data/sandbox     the sandbox's journal, likewise
#   /data/shop        the webhooks that the sample shop has received, likewise
set -euo pipefail
umask 077

SERVICES=(order inventory account notification console)
SERVICE_USER=10001   # of our image
SERVICE_GROUP=10001  # of our image
POSTGRES_GROUP=999   # of the postgres image
REGISTRY_USER=1001   # of docker-compose.yml
CADDY_USER=10002     # of docker-compose.server.yml

# The sample shop signs every visitor in, so the demo must never get a server's keys or data.
if [ -z "${PAYSAGA_DOMAIN:-}" ] && { [ -e /state/server.env ] || [ -e /state/restoring ] || [ -e /give/console-key/server ]; }; then
    echo "This is a server installation, and the demo must not run on it. Start the server with: ./paysaga up" >&2
    exit 1
fi

secrets=/state/secrets
# shellcheck source=secrets.sh
. /containers/secrets.sh
refuse_other_keys
mkdir -p "$secrets"
complete_keys

# give GROUP FILE < content
give() {
    cat > "$2.new"
    chown "0:$1" "$2.new"
    chmod 640 "$2.new"
    mv "$2.new" "$2"
}

for service in "${SERVICES[@]}"; do
    database=/give/$service-db
    for role in postgres "${service}_app" "${service}_relay"; do
        password "$role" "$database/$role" | give $POSTGRES_GROUP "$database/$role"
    done

    # Named as the properties they set: the service reads them as a configuration tree.
    mine=/give/$service
    give $SERVICE_GROUP "$mine/spring.datasource.password" < "$secrets/${service}_app.password"
    give $SERVICE_GROUP "$mine/saga.relay.password" < "$secrets/${service}_relay.password"
    give $SERVICE_GROUP "$mine/jwt-public.pem" < "$secrets/jwt-public.pem"

    for script in database.sh roles.sh; do
        give $POSTGRES_GROUP "$database/$script" < "/containers/$script"
    done
    chown "0:$SERVICE_GROUP" "$mine"
    chown "0:$POSTGRES_GROUP" "$database"
    chmod 750 "$mine" "$database"
done

for keys in "${!KEY_COPIES[@]}"; do
    give $SERVICE_GROUP "${KEY_COPIES[$keys]}" < "$secrets/$keys"
done

# There is no issuer here: the console and the sample shop sign their own tokens.
chown "0:$SERVICE_GROUP" /give/console-key
chmod 750 /give/console-key

# No secrets: readable by every user.
cp /monitoring/prometheus.yml /monitoring/alerts.yml /give/prometheus/
cp -r /monitoring/grafana/. /give/grafana/
chmod -R a+rX /give/prometheus /give/grafana

if [ -n "${PAYSAGA_DOMAIN:-}" ]; then
    touch /give/console-key/server
    install -m 644 /server/Caddyfile /give/caddy/
    chown "$CADDY_USER" /data/caddy
else
    # For "docker compose run paysaga". A server's command line runs as the owner of /state instead.
    for secret in "$secrets"/*_app.password "$secrets"/jwt-*.pem "$secrets"/*-keys; do
        give $SERVICE_GROUP "/give/cli/${secret##*/}" < "$secret"
    done
    chown "0:$SERVICE_GROUP" /give/cli
    chmod 750 /give/cli
    echo "Starting the databases, Kafka and the services. If a container fails, see why with: docker compose logs NAME"
fi

# A running backup creates and deletes files in its folder.
find /state -path /state/backups -prune -o -exec chown --no-dereference --reference=/containers {} +
chown "$REGISTRY_USER" /data/registry
chown "$SERVICE_USER" /data/sandbox /data/shop
