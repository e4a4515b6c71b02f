package org.actornas.deploy.cluster;

import static org.actornas.deploy.cluster.KubernetesManifest.map;
import static org.actornas.deploy.cluster.KubernetesManifest.texts;
import static org.actornas.deploy.cluster.TestCluster.elements;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.NodeVariables;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the example manifests are self-consistent and match the node configuration. */
class KubernetesManifestTest {
  private static final String POLICY = "kubernetes-network-policy.yaml";
  private static final Path RESOURCES = Path.of("..", "cluster-node", "src", "main", "resources");

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void all_references_of_the_manifest_exist(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);

    for (JsonNode workload : manifest.workloads()) {
      KubernetesManifest.Template pods = new KubernetesManifest.Template(workload);
      assertThat(manifest.find("ServiceAccount", pods.spec().path("serviceAccountName").asText()))
          .isPresent();
      assertThat(claims(manifest, pods))
          .containsAll(
              elements(pods.container().path("volumeMounts"))
                  .map(mount -> mount.path("name").asText())
                  .toList());
      assertThat(pods.variable("NAS_TOKEN").orElseThrow().at("/valueFrom/secretKeyRef"))
          .as("the secret that docs/compose.md creates")
          .hasToString("{\"name\":\"actor-nas\",\"key\":\"token\"}");
    }
    assertThat(
            manifest.find(
                "Service", manifest.core().workload().path("spec").path("serviceName").asText()))
        .isPresent();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void kustomize_changes_only_the_namespace_and_the_image(String example, @TempDir Path folder)
      throws Exception {
    KubernetesManifest rendered = render(example, folder, "");

    List<JsonNode> expected = KubernetesManifest.read(example).objects();
    expected.addAll(KubernetesManifest.read(POLICY).objects());
    for (JsonNode object : expected) {
      ((ObjectNode) object.path("metadata")).put("namespace", "YOUR-NAMESPACE");
      for (JsonNode subject : object.path("subjects")) {
        ((ObjectNode) subject).put("namespace", "YOUR-NAMESPACE");
      }
      if (object.path("spec").has("template")) {
        ((ObjectNode) new KubernetesManifest.Template(object).container())
            .put("image", "YOUR-REGISTRY/actor-nas:VERSION");
      }
    }
    assertThat(rendered.objects())
        .filteredOn(object -> !object.path("data").has("prometheus-alerts.yaml"))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void the_autoscaler_alone_sets_the_number_of_worker_pods(String example, @TempDir Path folder)
      throws Exception {
    KubernetesManifest manifest = render(example, folder, "components:");

    JsonNode scaler = manifest.get("ScaledObject", "actor-nas-worker");
    JsonNode target = manifest.get("Deployment", scaler.at("/spec/scaleTargetRef/name").asText());
    assertThat(target.path("spec").has("replicas")).isFalse();
    JsonNode trigger = scaler.at("/spec/triggers/0/metadata");
    assertThat(trigger.path("query").asText())
        .contains("namespace=" + target.at("/metadata/namespace"));
    assertThat(manifest.worker().variables()).doesNotContain("NAS_WORKERS", "NAS_DEVICES");
    assertThat(trigger.path("threshold").asInt())
        .isEqualTo(
            new ConfigSources()
                .file(file(manifest.worker()))
                .resolve()
                .settings()
                .workers()
                .devices()
                .size());
    assertThat(map(manifest.core().workload().at("/spec/template/metadata/annotations")))
        .containsEntry("prometheus.io/port", "" + manifest.core().port("http").orElseThrow());
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void only_the_workers_get_pytorch_and_run_programs_also_with_gpus(
      String example, @TempDir Path folder) throws Exception {
    KubernetesManifest manifest = render(example, folder, "- path:");

    KubernetesManifest.Template worker = manifest.worker();
    assertThat(worker.container().path("image").asText())
        .isEqualTo("YOUR-REGISTRY/actor-nas-pytorch:VERSION");
    assertThat(worker.variable("NAS_ALLOW_PROGRAMS").orElseThrow().path("value").asText())
        .isEqualTo("true");
    assertThat(map(worker.container().at("/resources/limits")))
        .containsEntry("nvidia.com/gpu", "1");
    assertThat(map(worker.container().at("/resources/requests")))
        .containsEntry("ephemeral-storage", "12Gi");
    assertThat(worker.container().findValuesAsText("mountPath")).contains("/dev/shm");
    requireRequestedCpus(worker);
    assertThat(manifest.core().container().path("image").asText())
        .isEqualTo("YOUR-REGISTRY/actor-nas:VERSION");
    assertThat(manifest.core().variables()).doesNotContain("NAS_ALLOW_PROGRAMS");
  }

  /**
   * Runs Kustomize on a copy of the examples.
   *
   * @param option the start of the lines of kustomization.yaml to uncomment; may be empty
   */
  private static KubernetesManifest render(String example, Path folder, String option)
      throws Exception {
    Path copy = folder.resolve("conf");
    Path output = folder.resolve("rendered.yaml");
    String text =
        Files.readString(KubernetesManifest.EXAMPLES.resolve("kustomization.yaml"))
            .replace("- " + KubernetesManifest.ONE_CORE, "- " + example);
    try (SystemCommands commands = new SystemCommands()) {
      assumeTrue(commands.permits("kubectl", "version", "--client"), commands.refusal());
      commands.run("cp", "-R", "" + KubernetesManifest.EXAMPLES, "" + copy);
      Files.writeString(
          copy.resolve("kustomization.yaml"),
          option.isEmpty() ? text : text.replace("# " + option, option));
      commands.run("sh", "-c", "kubectl kustomize \"$1\" >\"$2\"", "-", "" + copy, "" + output);
    }
    return KubernetesManifest.read(output.toString());
  }

  /** The volumes that a container can mount. */
  private static Set<String> claims(KubernetesManifest manifest, KubernetesManifest.Template pods) {
    Set<String> names = new HashSet<>();
    for (JsonNode claim : pods.workload().path("spec").path("volumeClaimTemplates")) {
      names.add(claim.path("metadata").path("name").asText());
    }
    for (JsonNode volume : pods.spec().path("volumes")) {
      String claim = volume.path("persistentVolumeClaim").path("claimName").asText();
      if (volume.has("emptyDir") || manifest.find("PersistentVolumeClaim", claim).isPresent()) {
        names.add(volume.path("name").asText());
      }
    }
    return names;
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void selectors_match_the_right_pods(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);

    for (JsonNode workload : manifest.workloads()) {
      assertThat(map(workload.path("spec").path("selector").path("matchLabels")))
          .isEqualTo(map(new KubernetesManifest.Template(workload).labels()));
    }
    assertThat(map(manifest.get("Service", "actor-nas-core").path("spec").path("selector")))
        .isEqualTo(map(manifest.core().labels()));
    assertThat(map(manifest.worker().labels())).isNotEqualTo(map(manifest.core().labels()));
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void nodes_look_for_core_pods_by_their_label_and_port(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);
    Config discovery =
        ConfigFactory.parseFile(RESOURCES.resolve("cluster-akka.conf").toFile())
            .getConfig("akka.management.cluster.bootstrap.contact-point-discovery");

    assertThat(map(manifest.core().labels()))
        .containsEntry("app", discovery.getString("service-name"));
    assertThat(manifest.core().port(discovery.getString("port-name"))).isPresent();
    for (JsonNode workload : manifest.workloads()) {
      assertThat(
              manifest.allows(
                  new KubernetesManifest.Template(workload)
                      .spec()
                      .path("serviceAccountName")
                      .asText(),
                  "list",
                  "pods"))
          .isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void pods_set_only_known_variables(String example) throws Exception {
    KubernetesManifest manifest = KubernetesManifest.read(example);

    for (JsonNode workload : manifest.workloads()) {
      KubernetesManifest.Template pods = new KubernetesManifest.Template(workload);
      assertThat(pods.variables())
          .filteredOn(
              name -> !List.of("NAS_JAVA_OPTS", "NAS_TOKEN", "REQUESTED_CPUS").contains(name))
          .isSubsetOf(NodeVariables.KEYS.keySet());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void no_update_waits_for_a_new_pod_to_join_old_ones(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);

    assertThat(manifest.worker().workload().at("/spec/strategy/type").asText())
        .isEqualTo("Recreate");
    assertThat(manifest.core().workload().at("/spec/updateStrategy/type").asText())
        .isEqualTo(manifest.core().replicas() > 1 ? "OnDelete" : "");
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void the_heaps_hold_the_preset_paper(String example) throws Exception {
    KubernetesManifest manifest = KubernetesManifest.read(example);
    SearchConfig paper = new ConfigSources().preset("paper").resolve().settings();
    long weights = paper.recipe().sharedParameters(10_000);

    // six copies for rounds, and two pushes
    assertThat(heapBytes(manifest.core())).isGreaterThan(8 * weights * Float.BYTES);
    assertThat(heapBytes(manifest.worker())).isGreaterThan(3 * weights * Float.BYTES);
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void nodes_count_only_the_cpus_that_their_pods_request(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);

    requireRequestedCpus(manifest.core());
    requireRequestedCpus(manifest.worker());
  }

  private static void requireRequestedCpus(KubernetesManifest.Template pods) {
    assertThat(
            pods.variable("REQUESTED_CPUS")
                .orElseThrow()
                .at("/valueFrom/resourceFieldRef/resource")
                .asText())
        .isEqualTo("requests.cpu");
    assertThat(pods.variable("NAS_JAVA_OPTS").orElseThrow().path("value").asText())
        .contains("-XX:ActiveProcessorCount=$(REQUESTED_CPUS)");
    // Kubernetes expands only the variables that come earlier
    assertThat(pods.variables()).containsSubsequence("REQUESTED_CPUS", "NAS_JAVA_OPTS");
  }

  private static long heapBytes(KubernetesManifest.Template pods) {
    String limit = pods.container().at("/resources/limits/memory").asText();
    String option = pods.variable("NAS_JAVA_OPTS").orElseThrow().path("value").asText();
    long percent = Long.parseLong(option.replaceAll(".*-XX:MaxRAMPercentage=(\\d+).*", "$1"));
    return (Long.parseLong(limit.replace("Gi", "")) << 30) * percent / 100;
  }

  /** The configuration file in the arguments of a pod. */
  private static Path file(KubernetesManifest.Template pods) {
    String file =
        pods.arguments().stream()
            .filter(argument -> argument.startsWith("--config=conf/"))
            .map(argument -> argument.substring("--config=conf/".length()))
            .findFirst()
            .orElseThrow();
    return KubernetesManifest.EXAMPLES.resolve(file);
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void ports_of_pods_are_those_that_their_nodes_listen_to(String example) throws Exception {
    KubernetesManifest manifest = KubernetesManifest.read(example);

    for (JsonNode workload : manifest.workloads()) {
      KubernetesManifest.Template pods = new KubernetesManifest.Template(workload);
      ClusterConfig node = node(pods);
      assertThat(pods.port("akka")).hasValue(port(pods, "NAS_PORT", node.address().port()));
      assertThat(pods.port("http"))
          .hasValue(port(pods, "NAS_HTTP_PORT", node.access().http().port()));
      for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
        assertThat(pods.container().path(probe).path("httpGet").path("port").asText())
            .isEqualTo("http");
      }
    }
    assertThat(manifest.core().port("weights"))
        .hasValue(node(manifest.core()).address().weightsPort());
    for (JsonNode port : manifest.get("Service", "actor-nas-core").path("spec").path("ports")) {
      assertThat(manifest.core().port(port.path("targetPort").asText()))
          .hasValue(port.path("port").asInt());
    }
  }

  /** The configuration of a pod's node, without its environment. */
  private static ClusterConfig node(KubernetesManifest.Template pods) throws Exception {
    assertThat(pods.arguments().get(0)).isEqualTo("node");
    ConfigSources sources = new ConfigSources().file(file(pods));
    for (String argument : pods.arguments()) {
      if (argument.startsWith("--set=")) {
        sources.assignment(argument.substring("--set=".length()));
      }
    }
    return sources.resolve().settings().cluster();
  }

  private static int port(KubernetesManifest.Template pods, String variable, int otherwise) {
    return pods.variable(variable).map(port -> port.path("value").asInt()).orElse(otherwise);
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void nodes_know_the_number_of_core_pods_and_all_can_run_at_once(String example) throws Exception {
    KubernetesManifest manifest = KubernetesManifest.read(example);
    int cores = manifest.core().replicas();

    for (JsonNode workload : manifest.workloads()) {
      KubernetesManifest.Template pods = new KubernetesManifest.Template(workload);
      assertThat(node(pods).joining().discovery()).isEqualTo(ClusterConfig.Discovery.KUBERNETES);
      assertThat(port(pods, "NAS_CORE_NODES", node(pods).joining().coreNodes())).isEqualTo(cores);
    }
    if (cores > 1) {
      // core pods must start in parallel, because none becomes ready until the others exist
      assertThat(manifest.core().workload().path("spec").path("podManagementPolicy").asText())
          .isEqualTo("Parallel");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void the_files_of_core_nodes_are_on_volumes(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);
    KubernetesManifest.Template core = manifest.core();
    List<String> mounts =
        elements(core.container().path("volumeMounts"))
            .map(mount -> mount.path("mountPath").asText())
            .toList();

    assertThat(Stream.of("NAS_CLUSTER_DIRECTORY", "NAS_RUNS"))
        .allSatisfy(
            name ->
                assertThat(core.variable(name).orElseThrow().path("value").asText())
                    .matches(
                        path ->
                            mounts.stream()
                                .anyMatch(
                                    mount -> path.equals(mount) || path.startsWith(mount + "/"))));
    if (core.replicas() > 1) {
      // every core pod must be able to resume the runs
      assertThat(
              texts(
                  manifest
                      .get("PersistentVolumeClaim", "actor-nas-runs")
                      .path("spec")
                      .path("accessModes")))
          .containsExactly("ReadWriteMany");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void containers_run_as_the_user_of_the_image(String example) throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);
    String container = Files.readString(Path.of("src", "main", "container", "Containerfile"));

    for (JsonNode workload : manifest.workloads()) {
      JsonNode context = new KubernetesManifest.Template(workload).spec().path("securityContext");
      assertThat(container).contains("USER " + context.path("runAsUser").asText() + "\n");
      assertThat(context.path("fsGroup")).isEqualTo(context.path("runAsGroup"));
      assertThat(context.path("runAsNonRoot").asBoolean()).isTrue();
    }
    assertThat(container).contains("ENTRYPOINT [\"bin/nas\"]");
    assertThat(Path.of("src", "main", "sh", "nas")).isExecutable();
  }

  @Test
  void compose_builds_the_image_with_pytorch_from_its_own_arguments_and_defaults()
      throws IOException {
    String container =
        Files.readString(Path.of("src", "main", "container", "Containerfile.pytorch"));
    JsonNode build =
        KubernetesManifest.read("compose-pytorch.yaml")
            .objects()
            .get(0)
            .at("/services/worker/build");

    assertThat(map(build.path("args")))
        .containsKeys("PYTHON", "PYTORCH")
        .allSatisfy(
            (name, value) -> assertThat(container).contains("ARG " + name + "=" + value + "\n"));
    assertThat(container.substring(container.lastIndexOf("\nUSER "))).startsWith("\nUSER 10001\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {KubernetesManifest.ONE_CORE, KubernetesManifest.THREE_CORES})
  void the_network_policy_covers_all_nodes_and_admits_them_and_prometheus(String example)
      throws IOException {
    KubernetesManifest manifest = KubernetesManifest.read(example);
    JsonNode policy =
        KubernetesManifest.read(POLICY).get("NetworkPolicy", "actor-nas").path("spec");
    JsonNode prometheus = KubernetesManifest.read("kubernetes-prometheus.yaml").workloads().get(0);

    for (KubernetesManifest.Template pods : List.of(manifest.core(), manifest.worker())) {
      assertThat(texts(policy.at("/podSelector/matchExpressions/0/values")))
          .contains(pods.labels().path("app").asText());
      assertThat(pods.port("http")).hasValue(policy.at("/ingress/1/ports/0/port").asInt());
    }
    assertThat(policy.at("/ingress/0/from/0/podSelector")).isEqualTo(policy.path("podSelector"));
    assertThat(policy.at("/ingress/1/from/0/podSelector/matchLabels"))
        .isEqualTo(new KubernetesManifest.Template(prometheus).labels());
  }
}
