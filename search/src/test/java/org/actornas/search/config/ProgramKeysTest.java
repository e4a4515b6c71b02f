package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.runs.plan.StrategyName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The budget, the starting points and the defaults of a search by program. */
class ProgramKeysTest {
  private static final String SPACE =
      """
      { name = opt, choices = [sgd, adam, lion] }
      { name = "opt.lr", min = 0.1, max = 1.0, when = { opt = sgd } }
      { name = "opt.lr", min = 1e-4, max = 1e-2, when = { opt = adam } }
      { name = beta, choices = [1, 2], when = { opt = lion } }
      """;

  @TempDir private Path folder;

  private ResolvedConfig config(String line, String assignment) throws Exception {
    return Configs.file(folder, Configs.text(SPACE, "[p]") + "nas {" + line + "}")
        .assignment(assignment)
        .resolve();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          '',                 run.seed=2,              15
          '',                 budget.evaluations=5000, 2147483647
          budget.target = 1,  run.seed=2,              2147483647
          search.epochs = 15, budget.time=2h,          15
          search.epochs = 3,  budget.evaluations=5000, 2147483647
          budget.time = 1h,   search.epochs=4,         4
          """)
  void the_defaults_are_the_same_wherever_the_run_is_read(String line, String option, int epochs)
      throws Exception {
    for (SearchConfig each : Configs.everywhere(folder, config(line, option))) {
      assertThat(each.problem().schedule().mostEpochs()).isEqualTo(epochs);
      assertThat(each.run().strategy()).isEqualTo(StrategyName.PREDICTOR);
    }
  }

  @Test
  void cells_and_stored_runs_keep_their_strategy() throws Exception {
    Path stored =
        Files.writeString(
            folder.resolve("config.conf"), config("", "run.strategy=enas-memory").runText());

    for (ConfigSources sources :
        List.of(
            new ConfigSources(),
            new ConfigSources().assignment("evaluation.kind=scratch"),
            new ConfigSources().continuing(stored),
            new ConfigSources().resuming(stored, Optional.of(folder.resolve("s.conf"))))) {
      assertThat(sources.resolve().settings().run().strategy()).isEqualTo(StrategyName.ENAS_MEMORY);
    }
  }

  @Test
  void a_partial_entry_gets_the_choices_that_make_it_active() throws Exception {
    for (SearchConfig each :
        Configs.everywhere(folder, config("", "start-with=[{opt.lr=1e-3},{opt.lr=1},{beta=2}]"))) {
      assertThat(each.startingPoints())
          .map(point -> each.space().choicesOf(point.architecture()).toString())
          .containsExactly(
              "{opt=adam, opt.lr=0.001}", "{opt=sgd, opt.lr=1.0}", "{opt=lion, beta=2}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          budget.time=60                 | with its unit
          budget.time=-1h                | with its unit
          budget.target=NaN              | a number, or none
          search.epochs=auto             | nothing would end
          start-with=[{},{opt.lr=5}]     | entry 2 is wrong: opt.lr = 5 is outside
          start-with=[{beta=3}]          | expected one of 1, 2
          start-with=[{betta=1}]         | did you mean beta
          start-with=[{opt=sgd, beta=1}] | excludes one of them
          start-with={opt=sgd}           | a list such as
          """)
  void a_mistake_is_named(String assignment, String message) {
    assertThatThrownBy(() -> config("", assignment))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "budget.time=1h, 15, 100",
    "budget.time=1m, 15, 20",
    "budget.evaluations=161, 3, 100",
    "start-with=[{}], 15, 100"
  })
  void shared_weights_take_both(String assignment, int epochs, int samples) throws Exception {
    SearchConfig config =
        new ConfigSources()
            .assignment("run.recipe=bounded")
            .assignment(assignment)
            .resolve()
            .settings();

    assertThat(config.search().epochs()).isEqualTo(epochs);
    assertThat(config.search().candidates().count()).isEqualTo(samples);
  }
}
