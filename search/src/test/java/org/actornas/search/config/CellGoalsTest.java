package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CellGoalsTest {
  private static final String PERPLEXITY = "{ name = perplexity, goal = min }";
  private static final String TIME = "{ name = microseconds_per_token, goal = min }";
  private static final String BOUND = "constraints = [{ name = microseconds_per_token, max = 40 }]";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "objectives = [" + TIME + "]",
        "objectives = [" + TIME + ", " + PERPLEXITY + "]",
        "objectives = [" + PERPLEXITY + ", { name = latency, goal = min }]",
        "objectives = [{ name = perplexity, goal = max }]",
        "constraints = [{ name = parameters, max = 9 }]",
        "constraints = [{ name = microseconds_per_token, min = 9 }]",
        "constraints = [{ name = microseconds_per_token, max = 0 }]"
      })
  void other_goals_are_rejected(String goals) {
    for (String kind : List.of("shared", "scratch")) {
      assertThatThrownBy(() -> config(kind, goals))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("does not fit nas.evaluation.kind = " + kind);
    }
  }

  @Test
  void shared_weights_have_the_time_only_if_it_is_asked_for() throws Exception {
    Objectives both =
        config("shared", "objectives = [%s, %s], %s".formatted(PERPLEXITY, TIME, BOUND))
            .problem()
            .objectives();

    assertThat(both.all()).containsExactly(Objective.PERPLEXITY, TimeGoal.TIME);
    assertThat(both.constraints()).extracting(Constraint::max).containsExactly(40.0);
    assertThat(config("shared", "objectives = [" + PERPLEXITY + "]").problem().objectives())
        .isEqualTo(Objectives.PERPLEXITY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", BOUND})
  void a_training_prints_the_time_only_if_it_is_asked_for(String goals) throws Exception {
    SearchConfig config = config("scratch", goals);

    assertThat(config.evaluation().kind().program(config, Device.CPU).command())
        .filteredOn(word -> word.startsWith("--token-times=/"))
        .hasSize(goals.isEmpty() ? 0 : 1);
  }

  private SearchConfig config(String kind, String goals) throws Exception {
    return Configs.file(
            folder, "nas { run.recipe = fixed, evaluation.kind = %s, %s }".formatted(kind, goals))
        .resolve()
        .on(1)
        .settings();
  }
}
