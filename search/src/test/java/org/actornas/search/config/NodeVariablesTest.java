package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeVariablesTest {
  @Test
  void a_variable_overrides_the_file_and_an_assignment_overrides_both() throws Exception {
    ClusterConfig cluster =
        new ConfigSources()
            .file(Path.of("../conf/core.conf"))
            .nodeVariables(
                Map.of(
                    "NAS_PORT", "4000",
                    "NAS_SEEDS", "a.example:4000,b.example:4000,c.example:4000",
                    "NAS_CORE_NODES", "3",
                    "NAS_WEIGHTS_PORT", "4001",
                    "NAS_ALLOW_PROGRAMS", "true",
                    "NAS_CLUSTER_DIRECTORY", ""))
            .assignment("cluster.weights-port=4002")
            .resolve()
            .settings()
            .cluster();

    assertThat(cluster.address().port()).isEqualTo(4000);
    assertThat(cluster.address().weightsPort()).isEqualTo(4002);
    assertThat(cluster.joining().seeds()).hasSize(3);
    assertThat(cluster.access().allowPrograms()).isTrue();
    assertThat(cluster.storage().directory()).isEqualTo(Path.of("cluster"));
  }

  @Test
  void an_error_names_the_variable() {
    assertThatThrownBy(
            () -> new ConfigSources().nodeVariables(Map.of("NAS_PORT", "high")).resolve())
        .hasMessageContaining("NAS_PORT=high");
  }

  @Test
  void each_variable_sets_a_key_of_a_node_and_stands_in_the_manual() throws Exception {
    String manual = Files.readString(Path.of("../docs/cluster-reference.md"));

    assertThat(NodeVariables.KEYS)
        .allSatisfy(
            (variable, key) -> {
              assertThat(Reference.VALUES.hasPath("nas." + key) && NodeKeys.has("nas." + key))
                  .as(key)
                  .isTrue();
              assertThat(manual).contains("| `%s` | `%s` |".formatted(variable, key));
            });
  }
}
