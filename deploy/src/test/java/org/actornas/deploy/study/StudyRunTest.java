package org.actornas.deploy.study;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.actornas.deploy.study.StudyRun.Method;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StudyRunTest {
  private static final List<Method> METHODS =
      List.of(new Method(StrategyName.RANDOM), new Method(StrategyName.ENAS_MEMORY));

  private static List<String> ids(List<Long> seeds, String... varied) {
    return StudyRun.plan(METHODS, VariedKeys.combinations(List.of(varied)), seeds).stream()
        .map(StudyRun::id)
        .toList();
  }

  @Test
  void all_strategies_run_with_one_seed_before_the_next_seed() {
    assertThat(ids(List.of(3L, 1L)))
        .containsExactly("random-3", "enas-memory-3", "random-1", "enas-memory-1");
  }

  @Test
  void a_strategy_runs_once_for_all_values_of_a_key_that_it_ignores() {
    assertThat(ids(List.of(1L), "nas.policy.temperature=1,5"))
        .containsExactly(
            "random-1", "enas-memory-policy.temperature-1-1", "enas-memory-policy.temperature-5-1");
  }

  @Test
  void any_value_gives_a_folder_of_its_own() {
    assertThat(ids(List.of(1L), "model.a=../up,x y,[1, 2]", "model." + "b".repeat(100) + "=1,2"))
        .hasSize(12)
        .doesNotHaveDuplicates()
        .allMatch(SearchConfig.Run::isId);
  }

  @Test
  void commas_within_a_list_or_a_quoted_text_belong_to_the_value() {
    assertThat(VariedKeys.combinations(List.of("a=[1,2], \"x,[\"")))
        .containsExactly(Map.of("a", "[1,2]"), Map.of("a", "\"x,[\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a|at least two",
        "a=1,1|at least two",
        "a=1,|at least two",
        "run.seed=1,2|--seeds",
        "b=3,4|varied twice"
      })
  void a_wrong_entry_is_named(String entry, String mistake) {
    assertThatThrownBy(() -> VariedKeys.combinations(List.of("b=1,2", entry)))
        .hasMessageStartingWith(entry)
        .hasMessageContaining(mistake);
  }
}
