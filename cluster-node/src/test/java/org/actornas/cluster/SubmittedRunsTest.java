package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.SmallRuns;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmittedRunsTest {
  @TempDir private Path folder;
  private SubmittedRuns searches;

  @BeforeEach
  void make() throws InvalidConfigException {
    searches =
        new SubmittedRuns(
            new NodeSettings(
                new ConfigSources()
                    .assignment("run.directory=\"" + folder.resolve("runs") + "\"")
                    .resolve()
                    .on(1)
                    .settings(),
                "core-1",
                1,
                Optional.empty()),
            "code",
            Clock.systemUTC());
  }

  private String config(int hidden) throws IOException {
    return "nas { run.recipe = fixed, corpus.path = \"%s\", model { hidden-size = %d, embedding-size = %d, batch-size = 64, bptt-steps = 5 } }"
        .formatted(SmallRuns.corpus(folder), hidden, hidden);
  }

  @Test
  void a_search_begins_with_a_folder_and_can_be_taken_back() throws Exception {
    searches.begin("run", config(1000));
    assertThat(searches.folder().directory("run").resolve("config.conf")).exists();

    searches.folder().discard("run");

    assertThat(searches.folder().directory("run")).doesNotExist();
  }

  @Test
  void a_search_whose_folder_is_gone_does_not_begin_again() throws Exception {
    String config = config(8);
    searches.begin("run", config);
    Path aside = Files.move(searches.folder().directory("run"), folder.resolve("aside"));

    assertThatThrownBy(() -> searches.open("run", config))
        .isInstanceOf(SearchFailedException.class)
        .hasMessageContainingAll("core-1", searches.folder().directory("run") + " is gone");
    assertThat(searches.folder().directory("run")).doesNotExist();
    assertThat(aside.resolve("config.conf")).exists();
  }

  @Test
  void a_waiting_search_and_its_workers_keep_the_defaults_of_its_submission() throws Exception {
    String config = config(8);
    searches.begin("run", config);
    // as if a release with another default and without search.race-size had accepted the search
    Path stored = searches.folder().directory("run").resolve("config.conf");
    Files.writeString(
        stored,
        Files.readString(stored)
            .replaceFirst("controller-steps = \\d+", "controller-steps = 7")
            .replace("race-size = 25", ""));

    SubmittedRuns.Ready ready = searches.open("run", config);
    ready.resources().storage().close();

    assertThat(List.of(ready.parts().config(), searches.node().of("run", ready.config())))
        .allSatisfy(
            settings ->
                assertThat(settings.values())
                    .containsEntry("nas.search.controller-steps", "7")
                    .containsEntry("nas.search.race-size", "1"));
  }

  /** Opens a run, and returns the settings of its core node and of a worker node. */
  private List<SearchConfig> opened(String config) throws Exception {
    SubmittedRuns.Ready ready = searches.open("run", config);
    ready.resources().storage().close();
    return List.of(ready.parts().config(), searches.node().of("run", ready.config()));
  }

  @Test
  void an_opened_search_has_the_identity_and_the_command_of_its_folder() throws Exception {
    String config = "nas.evaluation { kind = command, command = \"sh -c 'echo 1'\" }";
    searches.begin("run", config);
    SearchConfig stored =
        new ConfigSources()
            .run(searches.folder().directory("run").resolve("config.conf"))
            .resolve()
            .settings();

    for (SearchConfig settings : opened(config)) {
      assertThat(settings.searchOf("")).isEqualTo(stored.searchOf(""));
      assertThat(settings.evaluation().program().command()).containsExactly("sh", "-c", "echo 1");
    }
  }

  @Test
  void only_a_stored_search_may_exceed_a_limit_or_have_a_command_that_needs_a_shell()
      throws Exception {
    String large = "nas.memory-buffer { reconstruct-samples = 20000, capacity = 50000 }\n";
    String command = "nas.evaluation { kind = command, command = \"sh p.sh it's $A|b\" }\n";
    assertThatThrownBy(() -> searches.begin("run", large)).hasMessageContaining("at most 10000");
    assertThatThrownBy(() -> searches.begin("run", command)).hasMessageContaining("never closed");
    Files.writeString(
        Files.createDirectories(searches.folder().directory("run")).resolve("config.conf"),
        large + "nas.evaluation { kind = command, command = [\"sh p.sh it's $A|b\"] }");

    for (SearchConfig settings : opened(large + command)) {
      assertThat(settings.evaluation().program().command())
          .containsExactly("sh", "p.sh", "it's", "$A|b");
      assertThat(settings.values())
          .containsEntry("nas.memory-buffer.reconstruct-samples", "20000")
          .containsEntry("nas.evaluation.command", "sh p.sh it's $A|b");
    }
  }

  @Test
  void a_hidden_state_may_be_larger_than_a_message() throws Exception {
    assertThat(searches.begin("run", config(2048))).isEqualTo("run");
  }

  @Test
  void a_lease_whose_cells_do_not_fit_into_a_message_is_rejected() throws IOException {
    String config =
        config(8) + ", nas.search { shared-minibatches = 5000, minibatches-per-lease = 5000 }";

    assertThatThrownBy(() -> searches.begin("run", config))
        .isInstanceOf(SearchFailedException.class)
        .hasMessageContainingAll("search.minibatches-per-lease is 5000", "at most 4032");

    assertThat(Files.exists(searches.folder().directory("run"))).isFalse();
  }

  @Test
  void an_invalid_configuration_is_rejected_with_the_key() {
    assertThatThrownBy(() -> searches.begin("run", "nas.search.epoch = 3"))
        .isInstanceOf(SearchFailedException.class)
        .hasMessageContaining("nas.search.epoch");
  }

  @Test
  void a_run_stores_its_snapshot_and_needs_one_that_the_cluster_has() throws Exception {
    String config = "nas.evaluation { kind = command, command = [echo] }\nnas.facts.code = \"%s\"";
    String version = searches.uploads().save(new ByteArrayInputStream(new byte[] {1}));
    searches.begin("first", config.formatted(version));
    Disk.deleteAll(searches.folder().path().resolve(".uploads"));
    searches.begin("repeated", config.formatted(version));
    assertThat(searches.folder().directory("repeated").resolve("code/" + version + ".zip"))
        .hasSize(1);
    assertThatThrownBy(() -> searches.begin("other", config.formatted("0123456789ab")))
        .hasMessageContaining("no such snapshot");
    assertThat(searches.folder().directory("other")).doesNotExist();
  }

  @Test
  void a_node_without_the_users_folder_finds_a_text_by_its_relative_path() throws Exception {
    String config =
        "nas { run.start-directory = /laptop/project, corpus.path = /laptop/project/pom.xml }";
    assertThat(searches.node().of("run", config).corpus().path()).isEqualTo("pom.xml");
  }
}
