package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.actornas.programs.process.ProgramVariables;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.notes.SettingNotes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupernetKeysTest {
  private static final String TEXT =
      Configs.text("{ name = x, min = 1, max = 9 }", "[sh]")
          .replace("kind = command", "kind = supernet");

  @TempDir private Path folder;

  private static ResolvedConfig config(String assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().text(TEXT, "submitted");
    Stream.of(assignments.split(" ", -1)).forEach(sources::assignment);
    return sources.resolve();
  }

  @Test
  void the_defaults_of_the_kind_reach_runs_and_nodes_and_yield_to_the_user() throws Exception {
    ResolvedConfig config = config("search.controller-steps=200");

    for (SearchConfig settings : Configs.everywhere(folder, config)) {
      assertThat(settings.search().controller().steps()).isEqualTo(200);
      assertThat(settings.search().shared().learningRate().initial()).isEqualTo(1);
      assertThat(settings.evaluation().program().timeout()).hasMinutes(10);
      assertThat(settings.workers().count()).isEqualTo(1);
      assertThat(settings.problem().objectives().main().name()).isEqualTo("loss");
      assertThat(settings.problem().schedule().candidates().areEstimated()).isFalse();
    }
    assertThat(config.runText()).contains("minibatches-per-lease = 25");
    assertThat(config("evaluation.cores=2").withWorkers(8).settings().workers().count())
        .isEqualTo(4);
  }

  @Test
  void trained_weights_a_yardstick_and_mps_reach_runs_and_nodes() throws Exception {
    ResolvedConfig config = config("search.pretrained=true yardstick.x=4 workers.devices=mps");

    for (SearchConfig settings : Configs.everywhere(folder, config)) {
      assertThat(settings.search().shared().minibatches()).isZero();
      assertThat(settings.search().usesSharedWeights()).isTrue();
      assertThat(settings.yardstickPoint().orElseThrow().given()).containsOnlyKeys("x");
      assertThat(settings.problem().finals().orElseThrow().total()).isEqualTo(700);
    }
    assertThat(ProgramVariables.environment(config.settings().workers().devices(), ""))
        .containsEntry("NAS_DEVICE", "mps");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          search-space.decisions=[]      | expected the decisions of your model
          evaluation.command=[]          | requires one
          run.strategy=darts             | needs gradients
          search.shared-minibatches=0    | nas.search.pretrained is true
          yardstick={x=10}               | x = 10 is outside the search space
          yardstick={}                   | it has no choice for x
          yardstick=large                | the choices of an architecture
          finals.yardstick={x=1}         | is nas.yardstick
          finals.bounds=[5]              | needs a second objective
          evaluation.compare-from-step=1 | stopped early
          evaluation.repeats=2           | expected 1
          budget.time=1h search.epochs=auto | their number needs a limit
          start-with=[{x=1}] search.final-samples=1 | expected fewer entries
          finals.rounds=[{goal=5,total=9}] | only the last one reaches its total
          finals.rounds=[{goal=9,total=9}] | expected at least
          facts.bound-decision=x      | include each of nas.finals.bounds
          budget.patience=5              | expected 0 with shared weights
          evaluation.command=sh,a,{x}    | filled in with nas.evaluation.kind = supernet
          evaluation.command=sh,a,{x} evaluation.kind=command evaluation.keep-alive=true | filled in with nas.evaluation.keep-alive
          """)
  void a_key_that_cannot_work_is_rejected(String assignments, String message) {
    assertThatThrownBy(() -> config(assignments)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          evaluation.timeout=2h evaluation.cores=1 evaluation.max-output=2MiB | []
          evaluation.command=sh,a,{x} evaluation.placeholders=false           | []
          finals.minibatches=9 study.retrain-minibatches=9 | []
          finals.minibatches=9 finals.budget=2             | [finals.budget]
          model.batch-size=9 from-scratch.epochs=2         | [model.batch-size, from-scratch.epochs]
          evaluation.attempts=9 search.race-size=2         | [search.race-size, evaluation.attempts]
          search.learning-rate.initial=0.001               | [search.learning-rate.initial]
          """)
  void only_keys_without_their_expected_effect_get_a_note(String assignments, String keys)
      throws Exception {
    assertThat(
            SettingNotes.ofEvaluation(config(assignments)).stream()
                .map(Diagnostic::subject)
                .toList())
        .hasToString(keys);
  }

  @Test
  void a_resumed_search_may_change_whether_its_program_stays_alive() throws Exception {
    SearchConfig alive = config("evaluation.kind=command evaluation.keep-alive=true").settings();

    assertThat(alive.evaluation().keepsAlive()).isTrue();
    assertThat(alive.searchOf(""))
        .isEqualTo(config("evaluation.kind=command").settings().searchOf(""));
  }

  @Test
  void a_front_is_searched_by_evolution_unless_the_user_names_a_strategy() throws Exception {
    String two = "objectives=[{name=loss,goal=min},{name=params,goal=min}]";

    for (SearchConfig settings : Configs.everywhere(folder, config(two))) {
      assertThat(settings.run().strategy().label()).isEqualTo("evolution");
    }
    assertThat(config(two + " run.strategy=enas").settings().run().strategy().label())
        .isEqualTo("enas");
    assertThat(config("run.seed=2").settings().run().strategy().label()).isEqualTo("enas-memory");
  }
}
