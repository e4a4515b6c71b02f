# The metrics need no token, so this policy admits only other nodes and Prometheus. It has no effect unless the
# cluster's network plugin enforces policies. Health checks and kubectl port-forward need no rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: actor-nas
spec:
  podSelector:
    matchExpressions:
      - { key: app, operator: In, values: [actor-nas-core, actor-nas-worker] }
  policyTypes: [Ingress]
  ingress:
    # all ports, because each running search takes a further one for its weights
    - from:
        - podSelector:
            matchExpressions:
              - { key: app, operator: In, values: [actor-nas-core, actor-nas-worker] }
    - ports:
        - { port: 8558 }
      from:
        - podSelector:
            matchLabels: { app: actor-nas-prometheus }
        # your own Prometheus: change its namespace and label if they differ
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
          podSelector:
            matchLabels: { app.kubernetes.io/name: prometheus }
