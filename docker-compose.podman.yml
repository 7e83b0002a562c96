# On top of docker-compose.yml, for any Podman and for Docker Engine before 25, which cannot probe more often while a container
# starts. Every start takes longer: a container counts as healthy after 15 s at the earliest.
#
#   docker compose -f docker-compose.yml -f docker-compose.podman.yml up --wait
#
# Not for docker-compose.replicas.yml.

services:
  order-db: { healthcheck: { interval: 15s, start_interval: !reset null } }
  inventory-db: { healthcheck: { interval: 15s, start_interval: !reset null } }
  account-db: { healthcheck: { interval: 15s, start_interval: !reset null } }
  notification-db: { healthcheck: { interval: 15s, start_interval: !reset null } }
  console-db: { healthcheck: { interval: 15s, start_interval: !reset null } }
  kafka: { healthcheck: { interval: 15s, start_interval: !reset null } }
  registry: { healthcheck: { interval: 15s, start_interval: !reset null } }
  sandbox: { healthcheck: { interval: 15s, start_interval: !reset null } }
  order: { healthcheck: { interval: 15s, start_interval: !reset null } }
  inventory: { healthcheck: { interval: 15s, start_interval: !reset null } }
  account: { healthcheck: { interval: 15s, start_interval: !reset null } }
  notification: { healthcheck: { interval: 15s, start_interval: !reset null } }
  console: { healthcheck: { interval: 15s, start_interval: !reset null } }
  shop: { healthcheck: { interval: 15s, start_interval: !reset null } }
  prometheus: { healthcheck: { interval: 15s, start_interval: !reset null } }
  grafana: { healthcheck: { interval: 15s, start_interval: !reset null } }
