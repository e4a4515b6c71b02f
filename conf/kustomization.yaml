# The settings of a cluster on Kubernetes that differ from site to site. Replace the words in capitals, and
# create the token as kubernetes.yaml says. Then, in the folder above this one:
#
#   kubectl apply -k conf
resources:
  # or kubernetes-three-cores.yaml
  - kubernetes.yaml
  - kubernetes-network-policy.yaml
  # for a Prometheus that scrapes the nodes:
  # - kubernetes-prometheus.yaml
configMapGenerator:
  - { name: actor-nas-alerts, files: [prometheus-alerts.yaml] }
patches:
  # for workers with GPUs:
  # - path: kubernetes-gpu.yaml
  # for workers with PyTorch:
  # - path: kubernetes-pytorch.yaml
# for as many workers as the queue can use:
# components: [kubernetes-autoscaler]
namespace: YOUR-NAMESPACE
images:
  - name: actor-nas
    newName: YOUR-REGISTRY/actor-nas
    newTag: VERSION
  - name: actor-nas-pytorch
    newName: YOUR-REGISTRY/actor-nas-pytorch
    newTag: VERSION
