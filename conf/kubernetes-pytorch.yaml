# An overlay for kubernetes.yaml or kubernetes-three-cores.yaml, whose workers then train PyTorch models. Turn it on
# in kustomization.yaml, and name an image of Containerfile.pytorch there. For GPUs, also turn on kubernetes-gpu.yaml.
#
# Everybody who has the token can then run any program in the worker pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: actor-nas-worker
spec:
  template:
    spec:
      containers:
        - name: worker
          image: actor-nas-pytorch
          env:
            - { name: NAS_ALLOW_PROGRAMS, value: "true" }
          # a pod has the model and the data of a search on its disk, and in the memory of each worker
          resources:
            requests: { memory: 8Gi, ephemeral-storage: 12Gi }
            limits: { memory: 16Gi }
