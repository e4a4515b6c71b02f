# An autoscaler for the workers of kubernetes.yaml or kubernetes-three-cores.yaml. Turn it on in
# ../kustomization.yaml. The cluster needs KEDA, and a Prometheus that scrapes the core pods.
#
# An idle cluster has no workers for which nas submit could size a model. So announce maxReplicaCount times the
# workers of one pod, and with kubernetes-gpu.yaml also the GiB of the smallest card:
#
#   nas submit book.txt --time 1h --expect-workers 8
#   nas submit book.txt --time 1h --expect-workers 8 --expect-gpu-memory 16
#
# No autoscaler has run with these files. docs/compose.md says what is tested.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - scaled-object.yaml
patches:
  # otherwise each kubectl apply would overrule the autoscaler
  - target: { kind: Deployment, name: actor-nas-worker }
    patch: |
      - { op: remove, path: /spec/replicas }
  # for a Prometheus that finds pods by these annotations
  - target: { kind: StatefulSet, name: actor-nas-core }
    patch: |
      - op: add
        path: /spec/template/metadata/annotations
        value: { prometheus.io/scrape: "true", prometheus.io/port: "8558" }
