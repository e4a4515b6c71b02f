# Lets Grafana load the dashboard that ../compose.yaml mounts.
apiVersion: 1
providers:
  - name: actor-nas
    type: file
    options: { path: /etc/grafana/dashboards }
