# A cluster on Kubernetes with three core pods, so that the search survives the loss of a machine. Use
# it instead of kubernetes.yaml. The comments there describe the image.
#
# This file was not tested on Kubernetes itself. The tests start nodes with the settings of these
# pods, and with a stand-in for the API of Kubernetes. docs/compose.md has the details.
#
# The runs need a storage class that several machines can mount (ReadWriteMany) and that keeps data after
# fsync.
#
# All pods need the cluster's token, so create it first:
#
#   openssl rand -hex 24 | kubectl -n YOUR-NAMESPACE create secret generic actor-nas --from-file=token=/dev/stdin
#
# Name this file in kustomization.yaml. That file adds the namespace and the image,
# and says how to apply both.
#
# Then make the web server of a core pod reachable from your machine. This command keeps running. Run
# it again if the pod that it has chosen is lost:
#
#   kubectl -n YOUR-NAMESPACE port-forward statefulset/actor-nas-core 8558
#
# In another terminal, read the token, and submit a search:
#
#   export NAS_TOKEN=$(kubectl -n YOUR-NAMESPACE exec actor-nas-core-0 -- printenv NAS_TOKEN)
#   nas submit --epochs 5
#   nas top
#
# NAS_CORE_NODES is the number of core pods. It must be the same in all pods, including those of
# workers. The core pods start a cluster only when all of them exist. Change the number together with
# replicas, and only while no pod runs.
#
# Kubernetes checks the health of the pods from outside. So the web server listens on all addresses of
# a pod, and uses HTTP without encryption. Everybody who reaches the pods can read their metrics, so
# kustomization.yaml adds kubernetes-network-policy.yaml. See docs/security.md.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: actor-nas
---
# allows nodes to list pods, because they find the core pods in this list
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: actor-nas-pods
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: actor-nas-pods
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: actor-nas-pods
subjects:
  - kind: ServiceAccount
    name: actor-nas
---
# a stateful set needs a service, but the nodes do not use it: they find each other through the API,
# which also lists pods that are not ready
apiVersion: v1
kind: Service
metadata:
  name: actor-nas-core
spec:
  clusterIP: None
  selector: { app: actor-nas-core }
  ports:
    - { name: akka, port: 25520, targetPort: akka }
    - { name: http, port: 8558, targetPort: http }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: actor-nas-runs
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 20Gi } }
---
# if machines are drained, Kubernetes stops only one core pod at a time
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: actor-nas-core
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: actor-nas-core }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: actor-nas-core
spec:
  serviceName: actor-nas-core
  replicas: 3
  # start all pods at the same time, because none is ready before all exist
  podManagementPolicy: Parallel
  # A rolling update would never end, because the old pods reject a pod of another version. After a change:
  #   kubectl -n YOUR-NAMESPACE delete pod -l app=actor-nas-core
  # null removes the default from a stateful set that already exists.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  selector:
    matchLabels: { app: actor-nas-core }
  template:
    metadata:
      labels: { app: actor-nas-core }
    spec:
      serviceAccountName: actor-nas
      # a node needs a few seconds to leave the cluster; Kubernetes kills a node that takes longer
      # than this
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      # each core pod on its own machine
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: actor-nas-core }
      containers:
        - name: core
          image: actor-nas
          args:
            - node
            - --config=conf/core.conf
            - --set=cluster.discovery=kubernetes
            - --set=cluster.http.host=0.0.0.0
          env:
            - name: NAS_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: REQUESTED_CPUS
              valueFrom: { resourceFieldRef: { resource: requests.cpu } }
            # The heap is half of the limit, because TensorFlow uses memory outside it. Threads follow the
            # requested CPUs, and not the machine's. On one CPU, Java would change its collector.
            - name: NAS_JAVA_OPTS
              value: -XX:MaxRAMPercentage=50 -XX:ActiveProcessorCount=$(REQUESTED_CPUS) -XX:+UseG1GC
            - name: NAS_TOKEN
              valueFrom: { secretKeyRef: { name: actor-nas, key: token } }
            - { name: NAS_CLUSTER_DIRECTORY, value: /data/cluster }
            - { name: NAS_RUNS, value: /runs }
            - { name: NAS_CORE_NODES, value: "3" }
          ports:
            - { name: akka, containerPort: 25520 }
            - { name: weights, containerPort: 25521 }
            - { name: http, containerPort: 8558 }
          # a node starts in 10 to 20 s, on a very slow machine in two minutes
          startupProbe:
            httpGet: { path: /alive, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          # a node can answer late while all cores compute
          livenessProbe:
            httpGet: { path: /alive, port: http }
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /ready, port: http }
            timeoutSeconds: 5
          # the requested memory is for the preset demo, and the limit for paper: see docs/install.md
          resources:
            requests: { cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi }
            limits: { memory: 12Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: runs, mountPath: /runs }
      volumes:
        - name: runs
          persistentVolumeClaim: { claimName: actor-nas-runs }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: actor-nas-worker
spec:
  replicas: 2
  # replace all pods at once, because a cluster rejects nodes of another version
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: actor-nas-worker }
  template:
    metadata:
      labels: { app: actor-nas-worker }
    spec:
      serviceAccountName: actor-nas
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: worker
          image: actor-nas
          args:
            - node
            - --config=conf/worker.conf
            - --set=cluster.discovery=kubernetes
            - --set=cluster.http.host=0.0.0.0
          env:
            - name: NAS_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: REQUESTED_CPUS
              valueFrom: { resourceFieldRef: { resource: requests.cpu } }
            # The heap is half of the limit, because TensorFlow uses memory outside it. Threads follow the
            # requested CPUs, and not the machine's. On one CPU, Java would change its collector.
            - name: NAS_JAVA_OPTS
              value: -XX:MaxRAMPercentage=50 -XX:ActiveProcessorCount=$(REQUESTED_CPUS) -XX:+UseG1GC
            - name: NAS_TOKEN
              valueFrom: { secretKeyRef: { name: actor-nas, key: token } }
            - { name: NAS_PORT, value: "25520" }
            - { name: NAS_HTTP_PORT, value: "8558" }
            - { name: NAS_CLUSTER_DIRECTORY, value: /tmp/cluster }
            - { name: NAS_RUNS, value: /tmp/runs }
            - { name: NAS_CORE_NODES, value: "3" }
          ports:
            - { name: akka, containerPort: 25520 }
            - { name: http, containerPort: 8558 }
          # a node starts in 10 to 20 s, on a very slow machine in two minutes
          startupProbe:
            httpGet: { path: /alive, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          # a node can answer late while all cores compute
          livenessProbe:
            httpGet: { path: /alive, port: http }
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /ready, port: http }
            timeoutSeconds: 5
          # the requested memory is for the preset demo, and the limit for paper: see docs/install.md
          resources:
            requests: { cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi }
            limits: { memory: 8Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: shm, mountPath: /dev/shm }
      # PyTorch's data loaders need more than a container's 64 MiB. What they use counts towards the limit of memory
      volumes:
        - { name: shm, emptyDir: { medium: Memory } }
