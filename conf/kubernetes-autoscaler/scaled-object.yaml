# Replace the words in capitals, and choose maxReplicaCount.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: actor-nas-worker
spec:
  scaleTargetRef: { name: actor-nas-worker }
  minReplicaCount: 0
  # a search may ask for a thousand workers, so this number limits the cost
  # give the workers of all these pods to nas submit --expect-workers
  maxReplicaCount: 8
  # all pods end when the queue has needed no worker for so many seconds
  cooldownPeriod: 300
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Kubernetes does not know which pods are idle, and would end some in the middle of a trial.
        # If your tasks are short, use { stabilizationWindowSeconds: 600 } instead.
        scaleDown: { selectPolicy: Disabled }
  triggers:
    - type: prometheus
      metadata:
        # with kubernetes-prometheus.yaml: http://actor-nas-prometheus.YOUR-NAMESPACE:9090
        serverAddress: http://YOUR-PROMETHEUS:9090
        # not the sum, because each core pod reports the whole queue
        query: max(actornas_useful_workers{namespace="YOUR-NAMESPACE"})
        # the workers of one pod: NAS_WORKERS, or else the number of its devices
        threshold: "1"
        # a missing value, as during a restart of the core pod, must not count as an empty queue
        ignoreNullValues: "false"
