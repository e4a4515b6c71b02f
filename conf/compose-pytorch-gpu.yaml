# An override for compose-pytorch.yaml: one container, with a worker for each NVIDIA GPU. It needs NVIDIA's
# Container Toolkit.
#
#   export COMPOSE_FILE=conf/compose.yaml:conf/compose-pytorch.yaml:conf/compose-pytorch-gpu.yaml
services:
  worker:
    build:
      # at most the version that nvidia-smi shows
      args: { CUDA: "12.9" }
    environment:
      NAS_DEVICES: auto
      # the workers divide all cores among them
      NAS_JAVA_OPTS: ""
    shm_size: 8gb
    deploy:
      replicas: 1
      resources:
        reservations:
          devices: [{ driver: nvidia, count: all, capabilities: [gpu] }]
