# For promtool test rules. Each run is one case.
rule_files: [../../../../conf/prometheus-alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'actornas_search_training_minibatches{run="stalled"}', values: 0+10x5 50x25}
      - {series: 'actornas_search_training_planned_minibatches{run="stalled"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="stalled"}', values: 0x30}
      - {series: 'actornas_search_stage{run="stalled",stage="running"}', values: 1x30}
      - {series: 'actornas_workers{run="stalled"}', values: 2x30}
      - {series: 'actornas_search_training_minibatches{run="healthy"}', values: 0+10x30}
      - {series: 'actornas_search_training_planned_minibatches{run="healthy"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="healthy"}', values: 0x30}
      - {series: 'actornas_search_stage{run="healthy",stage="running"}', values: 1x30}
      - {series: 'actornas_workers{run="healthy"}', values: 2x30}
      - {series: 'actornas_search_training_minibatches{run="paused"}', values: 50x30}
      - {series: 'actornas_search_training_planned_minibatches{run="paused"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="paused"}', values: 0x30}
      - {series: 'actornas_search_stage{run="paused",stage="running"}', values: 0x30}
      - {series: 'actornas_workers{run="paused"}', values: 2x30}
      - {series: 'actornas_search_training_minibatches{run="resumed"}', values: 50x30}
      - {series: 'actornas_search_training_planned_minibatches{run="resumed"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="resumed"}', values: 0x30}
      - {series: 'actornas_search_stage{run="resumed",stage="running"}', values: 0x20 1x10}
      - {series: 'actornas_workers{run="resumed"}', values: 2x30}
      - {series: 'actornas_search_training_minibatches{run="testing"}', values: 900x30}
      - {series: 'actornas_search_training_planned_minibatches{run="testing"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="testing"}', values: 0x30}
      - {series: 'actornas_search_stage{run="testing",stage="running"}', values: 1x30}
      - {series: 'actornas_workers{run="testing"}', values: 2x30}
      - {series: 'actornas_search_training_minibatches{run="yardstick"}', values: 50x30}
      - {series: 'actornas_search_training_planned_minibatches{run="yardstick"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="yardstick"}', values: 0+0.01x30}
      - {series: 'actornas_search_stage{run="yardstick",stage="running"}', values: 1x30}
      - {series: 'actornas_workers{run="yardstick"}', values: 2x30}
      - {series: 'actornas_search_training_minibatches{run="alone"}', values: 50x30}
      - {series: 'actornas_search_training_planned_minibatches{run="alone"}', values: 900x30}
      - {series: 'actornas_search_phase_ratio{run="alone"}', values: 0x30}
      - {series: 'actornas_search_stage{run="alone",stage="running"}', values: 1x30}
      - {series: 'actornas_workers{run="alone"}', values: 0x30}
    alert_rule_test:
      - {alertname: TrainingStalled, eval_time: 18m, exp_alerts: []}
      - alertname: TrainingStalled
        eval_time: 25m
        exp_alerts:
          - exp_labels: {run: stalled, severity: warning}
            exp_annotations:
              summary: A model has not advanced for 15 minutes. nas status shows what its workers do.
