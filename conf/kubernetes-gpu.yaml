# An overlay for kubernetes.yaml or kubernetes-three-cores.yaml. It gives each worker pod one NVIDIA GPU, and
# reserves the memory for the preset paper. Turn it on in kustomization.yaml, and name an image of
# Containerfile.cuda there, unless the workers train only PyTorch models. The cluster needs NVIDIA's device plugin.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: actor-nas-worker
spec:
  template:
    spec:
      # if NVIDIA's container runtime is not the default of the machines:
      # runtimeClassName: nvidia
      tolerations:
        - { key: nvidia.com/gpu, operator: Exists, effect: NoSchedule }
      containers:
        - name: worker
          env:
            # not auto, so that a pod whose GPU is unusable fails instead of training on its CPU
            - { name: NAS_DEVICES, value: "gpu:0" }
          resources:
            requests: { cpu: "2", memory: 8Gi }
            limits: { nvidia.com/gpu: 1 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: actor-nas-core
spec:
  template:
    spec:
      containers:
        - name: core
          env:
            # otherwise NVIDIA's image gets all GPUs of its machine, without having requested one
            - { name: NVIDIA_VISIBLE_DEVICES, value: void }
          resources:
            requests: { cpu: "2", memory: 12Gi }
