# The configuration of Prometheus in ../compose.yaml.
global:
  scrape_interval: 10s
  evaluation_interval: 10s
rule_files: [prometheus-alerts.yaml]
scrape_configs:
  - job_name: actor-nas
    static_configs:
      - targets: ["core:8558"]
    # the name of a service resolves to all its replicas
    dns_sd_configs:
      - { names: [worker], type: A, port: 8558, refresh_interval: 10s }
