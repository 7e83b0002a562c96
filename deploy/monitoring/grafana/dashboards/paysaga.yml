apiVersion: 1
providers:
  - name: paysaga
    type: file
    options: { path: /etc/grafana/provisioning/dashboards }
