# An override for compose.yaml, whose workers then train PyTorch models. In the folder of the distribution:
#
#   export COMPOSE_FILE=conf/compose.yaml:conf/compose-pytorch.yaml
#   docker compose up --build --wait
#
# Everybody who has the token can then run any program in the workers' containers.
services:
  worker:
    build:
      dockerfile: Containerfile.pytorch
      additional_contexts: { actor-nas: "service:core" }
      # set these to the versions of the Python that submits the search
      args:
        PYTHON: "3.14"
        PYTORCH: "2.14"
        # what your model imports, from conda-forge and from PyPI, such as "torchvision transformers=5.9"
        PACKAGES: ""
        PIP_PACKAGES: ""
    environment:
      NAS_ALLOW_PROGRAMS: "true"
      # The threads of each worker, which would otherwise take all cores. On one core, Java would change its collector.
      NAS_JAVA_OPTS: -XX:ActiveProcessorCount=1 -XX:+UseG1GC
