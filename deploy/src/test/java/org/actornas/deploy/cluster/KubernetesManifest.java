package org.actornas.deploy.cluster;

import static org.actornas.deploy.cluster.TestCluster.elements;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An example Kubernetes manifest. Tests validate it and start nodes from it.
 *
 * @param objects the manifest's objects, in file order
 */
record KubernetesManifest(List<JsonNode> objects) {
  private static final YAMLMapper YAML = new YAMLMapper();

  static final Path EXAMPLES = Path.of("..", "conf").toAbsolutePath().normalize();

  static final String ONE_CORE = "kubernetes.yaml";
  static final String THREE_CORES = "kubernetes-three-cores.yaml";

  /** Reads the example manifest with the given file name. */
  static KubernetesManifest read(String name) throws IOException {
    List<JsonNode> objects = new ArrayList<>();
    try (MappingIterator<JsonNode> documents =
        YAML.readerFor(JsonNode.class).readValues(EXAMPLES.resolve(name).toFile())) {
      while (documents.hasNext()) {
        objects.add(documents.next());
      }
    }
    return new KubernetesManifest(objects);
  }

  Optional<JsonNode> find(String kind, String name) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .filter(object -> object.path("metadata").path("name").asText().equals(name))
        .findFirst();
  }

  JsonNode get(String kind, String name) {
    return find(kind, name).orElseThrow(() -> new AssertionError("no " + kind + " " + name));
  }

  /** The stateful sets and deployments. */
  List<JsonNode> workloads() {
    return objects.stream().filter(object -> object.has("spec")).filter(this::hasPods).toList();
  }

  private boolean hasPods(JsonNode object) {
    return object.path("spec").has("template");
  }

  /** The template of core pods. */
  Template core() {
    return new Template(get("StatefulSet", "actor-nas-core"));
  }

  /** The template of worker pods. */
  Template worker() {
    return new Template(get("Deployment", "actor-nas-worker"));
  }

  /** Whether the roles of a service account allow a request. */
  boolean allows(String account, String verb, String resource) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals("RoleBinding"))
        .filter(
            binding ->
                elements(binding.path("subjects"))
                    .anyMatch(
                        subject ->
                            subject.path("kind").asText().equals("ServiceAccount")
                                && subject.path("name").asText().equals(account)))
        .map(binding -> get("Role", binding.path("roleRef").path("name").asText()))
        .flatMap(role -> elements(role.path("rules")))
        .anyMatch(
            rule ->
                texts(rule.path("apiGroups")).toList().contains("")
                    && texts(rule.path("resources")).toList().contains(resource)
                    && texts(rule.path("verbs")).toList().contains(verb));
  }

  static Stream<String> texts(JsonNode array) {
    return elements(array).map(JsonNode::asText);
  }

  static Map<String, String> map(JsonNode object) {
    Map<String, String> fields = new HashMap<>();
    object.properties().forEach(field -> fields.put(field.getKey(), field.getValue().asText()));
    return fields;
  }

  /**
   * The template of a workload's pods.
   *
   * @param workload a stateful set or a deployment
   */
  record Template(JsonNode workload) {
    JsonNode spec() {
      return workload.path("spec").path("template").path("spec");
    }

    int replicas() {
      return workload.path("spec").path("replicas").asInt();
    }

    JsonNode labels() {
      return workload.path("spec").path("template").path("metadata").path("labels");
    }

    /** The only container. */
    JsonNode container() {
      return spec().path("containers").path(0);
    }

    List<String> arguments() {
      return texts(container().path("args")).toList();
    }

    Optional<Integer> port(String name) {
      return elements(container().path("ports"))
          .filter(port -> port.path("name").asText().equals(name))
          .map(port -> port.path("containerPort").asInt())
          .findFirst();
    }

    /** Returns an environment variable of the container; empty if it is not set. */
    Optional<JsonNode> variable(String name) {
      return elements(container().path("env"))
          .filter(variable -> variable.path("name").asText().equals(name))
          .findFirst();
    }

    /** The names of the environment variables. */
    List<String> variables() {
      return elements(container().path("env"))
          .map(variable -> variable.path("name").asText())
          .toList();
    }
  }
}
