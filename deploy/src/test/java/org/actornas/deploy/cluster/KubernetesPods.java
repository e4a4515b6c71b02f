package org.actornas.deploy.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Simulates the pods of an example manifest and registers them with a {@link KubernetesApi}. Each
 * pod runs a node with the manifest's arguments, environment, ports and volumes. A pod has its own
 * loopback address, and a folder stands in for its container.
 */
final class KubernetesPods implements AutoCloseable {
  private static final int API = 250;
  private static final int NOBODY = 249;

  /**
   * The option that binds to all addresses. Tests must omit it, because their pods share one
   * machine.
   */
  private static final String ALL_ADDRESSES = "--set=cluster.http.host=0.0.0.0";

  private final TestCluster cluster;
  private final KubernetesManifest manifest;
  private final String network;
  private final KubernetesApi api;
  private final AtomicBoolean allowed;
  private int addresses;

  /**
   * A pod and the node that runs in it.
   *
   * @param volumes the folder for each mount path
   */
  record Pod(String name, String address, NodeProcess node, Map<String, Path> volumes) {}

  private KubernetesPods(
      TestCluster cluster, KubernetesManifest manifest, String network, AtomicBoolean allowed)
      throws Exception {
    this.cluster = cluster;
    this.manifest = manifest;
    this.network = network;
    this.allowed = allowed;
    this.api =
        KubernetesApi.start(
            cluster.folder(),
            network + API,
            account -> allowed.get() && manifest.allows(account, "list", "pods"));
  }

  /**
   * Creates an empty set of pods. Skips the test if the machine has only one loopback address.
   *
   * @param example name of the manifest
   */
  static KubernetesPods of(TestCluster cluster, String example) throws Exception {
    // avoids the addresses of other tests that run at the same time
    long number = ProcessHandle.current().pid();
    String network = "127.%d.%d.".formatted(1 + number / 250 % 250, number % 250);
    assumeTrue(
        isOfThisMachine(network + API), () -> network + API + " is no address of this machine");
    return new KubernetesPods(
        cluster, KubernetesManifest.read(example), network, new AtomicBoolean(true));
  }

  private static boolean isOfThisMachine(String address) {
    try (ServerSocket any = new ServerSocket(0, 1, InetAddress.getByName(address))) {
      return any.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  KubernetesManifest manifest() {
    return manifest;
  }

  KubernetesApi api() {
    return api;
  }

  /** Adds a core pod that is not scheduled yet, and one that is terminating. */
  void addPodsWithoutNodes() {
    api.put("actor-nas-core-waits", manifest.core(), Optional.empty());
    api.put("actor-nas-core-ends", manifest.core(), Optional.of(network + NOBODY));
    api.ending("actor-nas-core-ends");
  }

  /** Suspends or restores the permissions of all service accounts. */
  void allow(boolean now) {
    allowed.set(now);
  }

  /**
   * Starts a core pod at a new address.
   *
   * @param ordinal the zero-based index in the pod's name
   */
  Pod core(int ordinal) throws IOException {
    KubernetesManifest.Template template = manifest.core();
    return core(ordinal, secrets(template));
  }

  /**
   * Starts a core pod with the secrets of a service account.
   *
   * @param account folder with the secrets
   */
  Pod core(int ordinal, Path account) throws IOException {
    String name = "actor-nas-core-" + ordinal;
    Pod pod = start(name, manifest.core(), account);
    cluster.addCore(pod.node());
    return pod;
  }

  /** Starts a worker pod. */
  Pod worker() throws IOException {
    KubernetesManifest.Template template = manifest.worker();
    Pod pod = start("actor-nas-worker-" + (addresses + 1), template, secrets(template));
    cluster.add(pod.node());
    return pod;
  }

  private Path secrets(KubernetesManifest.Template template) throws IOException {
    return api.secrets(template.spec().path("serviceAccountName").asText());
  }

  private Pod start(String name, KubernetesManifest.Template template, Path account)
      throws IOException {
    addresses++;
    String address = network + addresses;
    Path own = Files.createDirectories(cluster.folder().resolve("pods").resolve(address));
    Map<String, Path> volumes = volumes(name, template);
    Map<String, String> environment = environment(template, address, own, volumes);
    environment.putAll(api.environment());
    Path image = image(own.resolve("image"), account);
    Path keeps = Files.createDirectories(Path.of(environment.get("NAS_CLUSTER_DIRECTORY")));
    List<String> arguments =
        template.arguments().stream()
            .map(
                argument ->
                    argument.equals(ALL_ADDRESSES)
                        ? argument.replace("0.0.0.0", address)
                        : argument)
            .toList();
    NodeProcess node =
        new NodeProcess(
            "%s-%s-%d"
                .formatted(
                    template.container().path("name").asText(),
                    address,
                    template.port("akka").orElseThrow()),
            keeps,
            new NodeProcess.Launch(List.of(), arguments, image, environment));
    api.put(name, template, Optional.of(address));
    return new Pod(name, address, node.start(), volumes);
  }

  /**
   * Creates the volumes of a pod. Each pod gets its own volume for a claim of the stateful set. All
   * other volumes are shared between pods.
   */
  private Map<String, Path> volumes(String pod, KubernetesManifest.Template template)
      throws IOException {
    Map<String, Path> volumes = new HashMap<>();
    for (JsonNode mount : template.container().path("volumeMounts")) {
      String volume = mount.path("name").asText();
      boolean own =
          TestCluster.elements(template.workload().path("spec").path("volumeClaimTemplates"))
              .anyMatch(claim -> claim.path("metadata").path("name").asText().equals(volume));
      volumes.put(
          mount.path("mountPath").asText(),
          Files.createDirectories(
              cluster.folder().resolve("volumes").resolve(own ? volume + "-" + pod : volume)));
    }
    return volumes;
  }

  private Map<String, String> environment(
      KubernetesManifest.Template template, String address, Path own, Map<String, Path> volumes) {
    Map<String, String> environment = new HashMap<>();
    for (JsonNode variable : template.container().path("env")) {
      JsonNode from = variable.path("valueFrom");
      String value = variable.path("value").asText();
      if (from.path("fieldRef").path("fieldPath").asText().equals("status.podIP")) {
        value = address;
      } else if (from.has("secretKeyRef")) {
        value = TestCluster.TOKEN + "\n"; // as openssl prints it
      } else if (value.startsWith("/")) {
        value = path(value, own, volumes).toString();
      }
      environment.put(variable.path("name").asText(), value);
    }
    return environment;
  }

  /** Maps a path in a container to a path on this machine. */
  static Path path(String inside, Path own, Map<String, Path> volumes) {
    for (Map.Entry<String, Path> volume : volumes.entrySet()) {
      if (inside.startsWith(volume.getKey() + "/")) {
        return volume.getValue().resolve(inside.substring(volume.getKey().length() + 1));
      }
      if (inside.equals(volume.getKey())) {
        return volume.getValue();
      }
    }
    return own.resolve("files" + inside);
  }

  /** Creates the working folder of a pod's node. */
  private static Path image(Path folder, Path account) throws IOException {
    Path conf = Files.createDirectories(folder.resolve("conf"));
    for (String name : List.of("core.conf", "worker.conf")) {
      Path file = conf.resolve(name);
      Files.copy(KubernetesManifest.EXAMPLES.resolve(name), file);
      Files.writeString(
          file,
          """

          akka.discovery.kubernetes-api {
            api-ca-path = "%1$s/ca.crt"
            api-token-path = "%1$s/token"
            pod-namespace-path = "%1$s/namespace"
          }
          nas.log.console-level = debug
          %2$s
          """
              .formatted(account, TestCluster.SOON),
          StandardOpenOption.APPEND);
    }
    return folder;
  }

  /**
   * Simulates the loss of a pod's machine: the process ends at once, and Kubernetes notices later.
   */
  void lose(Pod pod) throws InterruptedException {
    pod.node().kill();
    api.remove(pod.name());
  }

  @Override
  public void close() {
    api.close();
  }
}
