package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerCountTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run.seed=1                                      |  1 | 1
          run.seed=1                                      |  2 | 2
          run.seed=1                                      | 64 | 8
          workers.count=3                                 |  2 | 3
          model.hidden-size=200                           |  2 | 1
          model.hidden-size=200                           | 16 | 1
          tensorflow.inter-op-threads=2                   |  8 | 4
          workers.devices=gpu:0,gpu:1                     | 16 | 2
          evaluation.kind=scratch                         | 16 | 1
          evaluation.kind=command evaluation.command=true | 16 | 1
          """)
  void a_machine_gets_as_many_workers_as_fill_it(String settings, int cores, int workers)
      throws Exception {
    ResolvedConfig config = resolved(settings).on(cores);

    assertThat(config.settings().workers().count()).isEqualTo(workers);
    assertThat(config.runText())
        .as("a resumed run keeps the number")
        .contains(" count = " + workers + "\n");
  }

  @Test
  void on_a_cluster_a_node_has_a_worker_for_each_device_and_all_of_them_train() throws Exception {
    SearchConfig node = resolved("workers.devices=cpu,cpu,cpu").settings();

    SearchConfig.Workers workers =
        resolved("run.seed=1").settings().onNode(node, "run", 16).workers();

    assertThat(workers.count()).isEqualTo(3);
    assertThat(workers.roundSize()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1,4,1", "3,0,3", "3,2,2", "3,64,3"})
  void the_limit_never_makes_a_round_larger_than_the_number_of_workers(
      int count, int limit, int size) throws Exception {
    String settings = "workers.count=%d workers.train-at-once=%d".formatted(count, limit);

    assertThat(resolved(settings).on(2).settings().workers().roundSize()).isEqualTo(size);
  }

  @Test
  void a_substitution_of_the_count_is_a_number() throws Exception {
    ConfigSources sources =
        new ConfigSources().text("nas.policy.max-lag = ${nas.workers.count}", "a.conf");

    SearchConfig auto = sources.resolve().on(4).settings();
    SearchConfig three = sources.assignment("workers.count=3").resolve().settings();

    assertThat(auto.workers().count()).isEqualTo(4);
    assertThat(auto.search().asynchrony().maxLag()).isOne();
    assertThat(three.search().asynchrony().maxLag()).isEqualTo(3);
  }

  @Test
  void a_stored_run_of_a_cluster_keeps_its_algorithm_on_one_machine(@TempDir Path folder)
      throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("config.conf"),
            resolved("run.seed=1").searchText().replaceAll(" momentum = .*", ""));

    assertThat(new ConfigSources().run(file).resolve().on(4).settings().workers().count()).isOne();
    assertThat(new ConfigSources().file(file).resolve().settings().weights().momentum())
        .isEqualTo(SearchConfig.Momentum.SEVERAL_WORKERS);
  }

  @Test
  void a_misspelled_auto_is_rejected_with_the_right_word() {
    assertThatThrownBy(() -> resolved("workers.count=autp"))
        .hasMessageContainingAll("nas.workers.count", "from 1 to 1,024, or auto");
  }

  private static ResolvedConfig resolved(String settings) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().assignment("run.recipe=fixed");
    Stream.of(settings.split(" ")).forEach(sources::assignment);
    return sources.resolve();
  }

  @Test
  void a_run_stores_the_devices_that_auto_has_chosen() throws Exception {
    ResolvedConfig config = new ConfigSources().assignment("workers.devices=auto").resolve().on(2);

    assertThat(config.merged().getStringList("nas.workers.devices")).first().isIn("cpu", "gpu:0");
  }
}
