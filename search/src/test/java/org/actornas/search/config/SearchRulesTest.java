package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ProblemKind.Keys;
import org.actornas.worker.engine.Problem;
import org.junit.jupiter.api.Test;

/** Tests the rules for kinds that no installation has. */
class SearchRulesTest {
  @Test
  void darts_needs_a_kind_with_gradients() {
    assertThat(mistakes("darts", 0, Keys.SHARED_WEIGHTS, Keys.RETRAINING))
        .singleElement()
        .asString()
        .contains("nas.run.strategy = darts", "kind = toy: this strategy needs gradients");
    assertThat(mistakes("darts", 0, Keys.SHARED_WEIGHTS, Keys.GRADIENTS)).isEmpty();
    assertThat(mistakes("enas", 0, Keys.SHARED_WEIGHTS)).isEmpty();
  }

  @Test
  void retrained_cells_need_a_kind_that_retrains() {
    assertThat(mistakes("enas", 2, Keys.SHARED_WEIGHTS, Keys.GRADIENTS))
        .singleElement()
        .asString()
        .contains(
            "nas.search.retrained-cells = 2", "kind = toy, which trains nothing from scratch");
    assertThat(mistakes("enas", 2, Keys.SHARED_WEIGHTS, Keys.RETRAINING)).isEmpty();
  }

  @Test
  void a_kind_without_shared_weights_ignores_retrained_cells() {
    assertThat(mistakes("enas", 2, Keys.PROGRAM)).isEmpty();
  }

  @Test
  void only_the_first_objective_can_be_the_reward() {
    ConfigSources sources =
        new ConfigSources()
            .assignment("evaluation.kind=java")
            .assignment("objectives=[{name=a,goal=min},{name=reward,goal=max}]");
    assertThatThrownBy(sources::resolve).hasMessageContaining("only for the first objective");
    ConfigSources bounded =
        new ConfigSources()
            .assignment("evaluation.kind=java")
            .assignment("objectives=[{name=a,goal=min}]")
            .assignment("constraints=[{name=reward,min=0}]");
    assertThatThrownBy(bounded::resolve).hasMessageContaining("only for the first objective");
  }

  /** Returns the broken rules for a kind that reads the given groups of keys. */
  private static List<String> mistakes(String strategy, int retrained, Keys... groups) {
    ProblemKind kind =
        new ProblemKind("toy", groups) {
          @Override
          public Problem problem(SearchConfig config) {
            throw new UnsupportedOperationException("the rules need no problem");
          }
        };
    String text =
        "nas { evaluation.kind = toy, run.strategy = %s, search.retrained-cells = %d }"
            .formatted(strategy, retrained);
    List<ConfigProblem> problems = new ArrayList<>();
    SettingsReader reader = new SettingsReader(ConfigFactory.parseString(text), problems);
    assertThat(reader.read(Key.choice("evaluation.kind", List.of(kind), ProblemKind::toString)))
        .isPresent();
    assertThat(reader.read(Key.choice("run.strategy", StrategyName.class))).isPresent();
    assertThat(reader.read(Key.whole("search.retrained-cells", 0))).isPresent();

    SearchRules.check(reader);

    return problems.stream().map(ConfigProblem::text).toList();
  }

  @Test
  void a_pattern_needs_a_command_one_group_and_no_second_pattern() {
    Map.of(
            "evaluation.kind=java",
            "expected no pattern",
            "evaluation.step-pattern=Round",
            "has 0 groups",
            "constraints=[{name=b,max=1,pattern=\"(\"}]",
            "cannot be read",
            "constraints=[{name=a,max=1,pattern=\"b(.)\"}]",
            "has another pattern")
        .forEach(
            (assignment, message) ->
                assertThatThrownBy(
                        new ConfigSources()
                                .assignment("evaluation.kind=command")
                                .assignment("evaluation.command=true")
                                .assignment("objectives=[{name=a,goal=min,pattern=\"a(.)\"}]")
                                .assignment(assignment)
                            ::resolve)
                    .hasMessageContaining(message));
  }
}
