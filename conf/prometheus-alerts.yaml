# Alerts for a cluster of actor-nas. In prometheus.yml: rule_files: [prometheus-alerts.yaml]
groups:
  - name: actor-nas
    rules:
      - alert: SearchBroken
        expr: max by (run) (actornas_search_stage{stage="broken"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A search cannot continue. The cluster tries again; nas status says why it failed.
      - alert: SearchWithoutWorkers
        expr: max by (run) (actornas_search_stage{stage="running"}) == 1 and on (run) sum by (run) (actornas_workers) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A search runs, but no worker has joined it. Start a node with the role worker.
      - alert: CheckpointOld
        expr: time() - max by (run) (actornas_checkpoint_timestamp_seconds) > 600 and on (run) max by (run) (actornas_search_stage{stage="running"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No checkpoint was saved for 10 minutes. The disk may be full; nas status has the reason.
      - alert: LeasesLost
        expr: sum(increase(actornas_events_total{event="lease-lost"}[15m])) > 10
        labels: {severity: warning}
        annotations:
          summary: Workers lose their leases. They may be overloaded, or workers.lease-timeout is too short.
      - alert: TrainingUnstable
        expr: sum(increase(actornas_events_total{event="training-unstable"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: The shared weights are about to diverge. Lower search.learning-rate.initial.
      - alert: TrainingStalled
        # A yardstick's turn moves only the phase. The last tests follow the last planned minibatch.
        expr: >-
          max by (run) (changes(actornas_search_training_minibatches[5m]) + changes(actornas_search_phase_ratio[5m])) == 0
          and on (run) actornas_search_training_minibatches < actornas_search_training_planned_minibatches
          and on (run) actornas_search_stage{stage="running"} == 1
          and on (run) actornas_workers > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A model has not advanced for 15 minutes. nas status shows what its workers do.
      - alert: DiskStalled
        expr: actornas_disk_wait_seconds > 30
        labels: {severity: critical}
        annotations:
          summary: The disk of the runs does not answer a core node. nas status names the folder.
      - alert: DiskFull
        expr: actornas_disk_free_bytes < 100e6
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of the runs has less than 100 MB left. nas rm deletes a search.
