# A cluster on one machine: a core node, workers, Prometheus and Grafana. In the folder of the distribution:
#
#   docker compose -f conf/compose.yaml up --build --wait --scale worker=4
#
# No container has run from this file. docs/compose.md says how to submit a search.
name: actor-nas

x-node: &node
  build: { context: .., dockerfile: Containerfile }
  init: true
  # a node needs a few seconds to save the search and leave the cluster
  stop_grace_period: 60s
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  healthcheck:
    # the image has no curl
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/8558 &&
        printf 'GET /ready HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3 &&
        read -r _ status _ <&3 && test "$$status" = 200
    interval: 5s
    timeout: 10s
    start_period: 2m

x-environment: &environment
  NAS_SEEDS: core:25520
  NAS_PORT: "25520"
  NAS_HTTP_PORT: "8558"
  NAS_CLUSTER_DIRECTORY: /home/nas/cluster
  NAS_RUNS: /home/nas/runs

services:
  core:
    <<: *node
    command: [node, --config=conf/core.conf, --set=cluster.http.host=0.0.0.0]
    environment:
      <<: *environment
      NAS_HOST: core
    restart: unless-stopped
    ports: ["127.0.0.1:8558:8558"]
    # a new volume takes its owner from the image's folder
    volumes: ["core:/home/nas"]

  worker:
    <<: *node
    # all replicas have the name worker, so each one announces its address
    entrypoint:
      - sh
      - -c
      - NAS_HOST=$$(hostname -i) NAS_TOKEN=$$(cat /mnt/core/cluster/http-token) exec bin/nas "$$@"
      - nas
    command: [node, --config=conf/worker.conf, --set=cluster.http.host=0.0.0.0]
    environment: *environment
    # a worker joins with the token that the core node has created
    depends_on: { core: { condition: service_healthy } }
    volumes: ["core:/mnt/core:ro"]
    deploy: { replicas: 2 }
    restart: unless-stopped
    # PyTorch's data loaders need more than a container's 64 MiB
    shm_size: 1gb

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./compose/prometheus.yaml:/etc/prometheus/prometheus.yml:ro
      - ./prometheus-alerts.yaml:/etc/prometheus/prometheus-alerts.yaml:ro
      - prometheus:/prometheus

  grafana:
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    ports: ["127.0.0.1:3000:3000"]
    environment:
      # everybody may look, and nobody can log in
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/actor-nas.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_NEWS_NEWS_FEED_ENABLED: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    volumes:
      - ./compose/grafana-datasource.yaml:/etc/grafana/provisioning/datasources/actor-nas.yaml:ro
      - ./compose/grafana-dashboards.yaml:/etc/grafana/provisioning/dashboards/actor-nas.yaml:ro
      - ./grafana-dashboard.json:/etc/grafana/dashboards/actor-nas.json:ro

volumes:
  core:
  prometheus:
