package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundedDefaultsTest {
  private static SearchConfig with(String assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources();
    List.of(assignments.split(" ")).forEach(sources::assignment);
    return sources.resolve().settings();
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, 240000, 0, 4, true, NODES EMBEDDING_SIZE LEARNING_RATE DROPOUT",
    "from-scratch.parameters=1.5M, 1500000, 0, 4, true, NODES EMBEDDING_SIZE LEARNING_RATE DROPOUT",
    "'from-scratch.parameters=3,000,000', 3000000, 0, 4, true, NODES EMBEDDING_SIZE LEARNING_RATE DROPOUT",
    "search-space.nodes=9, 240000, 0, 9, true, EMBEDDING_SIZE LEARNING_RATE DROPOUT",
    "from-scratch.dropout.input=0.3 from-scratch.adamw.learning-rate=0.01, 240000, 0, 4, true, NODES EMBEDDING_SIZE",
    "from-scratch.parameters=300k model.hidden-size=90, 300000, 90, 4, true, NODES LEARNING_RATE DROPOUT",
    "from-scratch.parameters=300k from-scratch.learning-rate.initial=5, 300000, 0, 4, false, NODES EMBEDDING_SIZE DROPOUT",
    "model.hidden-size=90, 0, 90, 12, false, ''",
    "from-scratch.embedding-size=32, 0, 64, 12, false, ''",
    "from-scratch.learning-rate.initial=5, 0, 64, 12, false, ''",
    "from-scratch.parameters=0, 0, 64, 12, false, ''",
    "finals.budget=0, 0, 64, 12, false, ''",
    "evaluation.kind=scratch, 0, 64, 12, false, ''"
  })
  void what_a_user_sets_is_kept_and_not_searched(
      String assignments, int bound, int hidden, int nodes, boolean adamW, String chosen)
      throws InvalidConfigException {
    SearchConfig config = with(assignments);

    assertThat(config.scratch().sizes().parameters()).isEqualTo(bound);
    assertThat(config.scratch().sizes().hidden()).isEqualTo(hidden);
    assertThat(config.scratch().sizes().memory()).isEqualTo(bound > 0);
    assertThat(config.model().cells().nodes()).isEqualTo(nodes);
    assertThat(config.scratch().descent().adamW().isPresent()).isEqualTo(adamW);
    assertThat(String.join(" ", config.finalsChoose().stream().map(Enum::name).toList()))
        .isEqualTo(chosen);
  }

  @Test
  void the_paper_and_a_study_have_fixed_sizes() throws InvalidConfigException {
    for (ConfigSources sources :
        List.of(new ConfigSources().preset("paper"), new ConfigSources().withoutFinals())) {
      assertThat(sources.resolve().settings().values())
          .containsEntry("nas.from-scratch.parameters", "0")
          .containsEntry("nas.search-space.nodes", "12")
          .containsEntry("nas.model.memory", "false");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "from-scratch.parameters=3MB, 1.5M",
    "from-scratch.parameters=2.5, 1.5M",
    "from-scratch.hidden-size=0, from 1 to",
    "finals.choose=[depth], embedding-size"
  })
  void a_wrong_value_names_a_right_one(String assignment, String right) {
    assertThatThrownBy(() -> with(assignment))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(right);
  }

  @ParameterizedTest
  @CsvSource({
    "corpus.tokens=subwords, true, 0",
    "corpus.tokens=subwords budget.time=1h, true, 0.1",
    "corpus.tokens=subwords model.hidden-size=90, true, 0",
    "corpus.tokens=subwords run.strategy=darts, false, 0",
    "corpus.tokens=subwords search-space.parts=false budget.time=1h, false, 0",
    "corpus.tokens=words budget.time=1h, false, 0",
    "search-space.parts=true, true, 0"
  })
  void subwords_get_the_parts_and_a_budget_of_time_charges_for_them(
      String assignments, boolean parts, float weight) throws InvalidConfigException {
    SearchConfig config = with(assignments);

    assertThat(config.space().names().contains("copying")).isEqualTo(parts);
    assertThat(config.model().extras().timeWeight()).isEqualTo(weight);
  }

  @ParameterizedTest
  @CsvSource({
    "run.strategy=darts, the choice of a part has none",
    "evaluation.kind=java, only the language model has parts",
    "'constraints=[{name=microseconds_per_token,max=40}]', only cells have a time per token"
  })
  void a_search_that_cannot_decide_the_parts_says_why(String assignment, String reason) {
    assertThatThrownBy(() -> with("search-space.parts=true " + assignment))
        .hasMessageContaining(reason);
  }
}
