global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [/etc/prometheus/alerts.yml]

scrape_configs:
  - job_name: paysaga
    metrics_path: /actuator/prometheus
    # Asked by name; the second replicas are those of docker-compose.replicas.yml.
    dns_sd_configs:
      - names: [order, order-2, inventory, inventory-2, account, account-2, notification, notification-2, console]
        type: A
        port: 9080
        refresh_interval: 5s
    relabel_configs:
      - source_labels: [__meta_dns_name]
        regex: ([a-z]+)(-2)?
        target_label: service
