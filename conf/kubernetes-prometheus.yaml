# A Prometheus that scrapes all nodes of its namespace and evaluates prometheus-alerts.yaml. Turn it on in
# kustomization.yaml. It loses its data with its pod.
#
#   kubectl -n YOUR-NAMESPACE port-forward service/actor-nas-prometheus 9090
#
# If you have a Prometheus, copy the job below instead, and replace own_namespace by names: [YOUR-NAMESPACE].
apiVersion: v1
kind: ConfigMap
metadata:
  name: actor-nas-prometheus
data:
  prometheus.yml: |
    global:
      scrape_interval: 10s
      evaluation_interval: 10s
    rule_files: [prometheus-alerts.yaml]
    scrape_configs:
      - job_name: actor-nas
        kubernetes_sd_configs:
          - role: pod
            namespaces: { own_namespace: true }
        relabel_configs:
          - action: keep
            source_labels:
              - __meta_kubernetes_pod_label_app
              - __meta_kubernetes_pod_container_port_name
              - __meta_kubernetes_pod_phase
            regex: actor-nas-(core|worker);http;Running
          # the autoscaler's query needs the namespace
          - { source_labels: [__meta_kubernetes_namespace], target_label: namespace }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: actor-nas-prometheus
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: actor-nas-prometheus
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: actor-nas-prometheus
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: actor-nas-prometheus
subjects:
  - kind: ServiceAccount
    name: actor-nas-prometheus
---
apiVersion: v1
kind: Service
metadata:
  name: actor-nas-prometheus
spec:
  selector: { app: actor-nas-prometheus }
  ports:
    - { name: http, port: 9090, targetPort: http }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: actor-nas-prometheus
spec:
  selector:
    matchLabels: { app: actor-nas-prometheus }
  template:
    metadata:
      labels: { app: actor-nas-prometheus }
    spec:
      serviceAccountName: actor-nas-prometheus
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: prometheus
          image: prom/prometheus:v3.5.0
          args:
            - --config.file=/etc/prometheus/prometheus.yml
            - --storage.tsdb.path=/prometheus
            - --storage.tsdb.retention.size=1GB
          ports:
            - { name: http, containerPort: 9090 }
          readinessProbe:
            httpGet: { path: /-/ready, port: http }
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 2Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/prometheus }
            - { name: data, mountPath: /prometheus }
      volumes:
        - name: config
          projected:
            sources:
              - configMap: { name: actor-nas-prometheus }
              - configMap: { name: actor-nas-alerts }
        - { name: data, emptyDir: {} }
