# For a Prometheus in the cluster whose service account may get, list and watch the pods of the namespace paysaga.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

# A copy of deploy/monitoring/alerts.yml, beside this file.
rule_files: [alerts.yml]

scrape_configs:
  - job_name: paysaga
    metrics_path: /actuator/prometheus
    kubernetes_sd_configs:
      - role: pod
        namespaces: { names: [paysaga] }
    relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_part_of, __meta_kubernetes_pod_container_port_name, __meta_kubernetes_pod_phase]
        regex: paysaga;management;Running
        action: keep
      # The alerts need this label.
      - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
        target_label: service
      - source_labels: [__meta_kubernetes_pod_name]
        target_label: pod
