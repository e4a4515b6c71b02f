package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.actornas.recurrent.recipe.retrain.PartsCost;
import org.actornas.recurrent.recipe.retrain.RetrainingRecipe;
import org.actornas.recurrent.training.model.AdamWMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AutoRecipeTest {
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

    assertThat(config.training().sizing().bound().orElse(0)).isEqualTo(bound);
    assertThat(config.training().sizing().givenHidden().orElse(0)).isEqualTo(hidden);
    assertThat(config.training().sizes().memory()).isEqualTo(bound > 0);
    assertThat(config.recipe().cells().nodes()).isEqualTo(nodes);
    assertThat(config.training().method() instanceof AdamWMethod).isEqualTo(adamW);
    assertThat(
            String.join(
                " ",
                ((RetrainingRecipe) config.recipe())
                    .contest().choices().stream().map(Enum::name).toList()))
        .isEqualTo(chosen);
  }

  /**
   * The file has what the release gives. A word without a value is the demo, a study or a preset.
   */
  static List<Arguments> released() throws IOException {
    try (InputStream file = AutoRecipeTest.class.getResourceAsStream("released-rules.txt")) {
      List<List<String>> rows =
          new String(file.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .map(line -> List.of(line.split("\\|")))
              .toList();
      return rows.stream().skip(1).map(row -> Arguments.of(row, rows.get(0))).toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("released")
  void the_released_rules_never_change(List<String> row, List<String> keys)
      throws InvalidConfigException {
    ConfigSources sources = new ConfigSources();
    for (String word : row.get(0).split(" ")) {
      sources =
          switch (word) {
            case "demo" -> sources.demo();
            case "study" -> sources.forStudy();
            default -> word.contains("=") ? sources.assignment(word) : sources.preset(word);
          };
    }
    Map<String, String> values = sources.resolve().settings().values();

    assertThat(
            keys.stream()
                .skip(1)
                .map(key -> String.valueOf(values.get("nas." + key)).replace("\"", "")))
        .containsExactlyElementsOf(row.subList(1, row.size()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "corpus.tokens=subwords model.hidden-size=128 from-scratch.dropout.input=0.2 run.seed=3 | fixed | model.hidden-size chose the recipe fixed in place of parts. With --recipe parts, a key changes only itself. Without it, these have changed: from-scratch.parameters from 240000 to 0, from-scratch.hidden-size from 0 to 128, from-scratch.optimizer from adamw to sgd, search-space.nodes from 4 to 12, ",
        "corpus.tokens=subwords run.strategy=darts | bounded | run.strategy chose the recipe bounded in place of parts. With --recipe parts, a key changes only itself. Without it, these have changed: search-space.parts from true to false, ",
        "finals.budget=0 from-scratch.l2=0.1 | fixed | finals.budget and from-scratch.l2 chose the recipe fixed in place of bounded.",
        "search-space.nodes=3 model.hidden-size=8 | fixed | model.hidden-size chose the recipe fixed",
        "search-space.nodes=3 | bounded | search-space.nodes changed other keys. With --recipe bounded, a key changes only itself. Without it, these have changed: finals.choose from"
      })
  void a_note_names_the_key_that_has_changed_others(String assignments, String recipe, String note)
      throws InvalidConfigException {
    SearchConfig config = with(assignments);

    assertThat(config.recipeName()).contains(recipe);
    assertThat(config.recipeChoice().note()).startsWith(note);
  }

  @Test
  void the_text_a_preset_and_a_key_that_changes_only_itself_need_no_note()
      throws InvalidConfigException {
    for (SearchConfig config :
        List.of(
            with(
                "corpus.tokens=subwords search.epochs=2 budget.time=1h from-scratch.parameters=1M"),
            new ConfigSources().preset("paper").resolve().settings(),
            new ConfigSources().forStudy().resolve().settings(),
            with("evaluation.kind=java model.hidden-size=8"))) {
      assertThat(config.recipeChoice().note()).isEmpty();
    }
  }

  @Test
  void the_note_stays_with_its_run_until_a_size_changes_and_a_repetition_does_not_inherit_it(
      @TempDir Path folder) throws Exception {
    ResolvedConfig first = new ConfigSources().assignment("model.hidden-size=8").resolve();
    Path stored = Files.writeString(folder.resolve("config.conf"), first.runText());

    assertThat(
            List.of(
                new ConfigSources().run(stored).resolve(),
                new ConfigSources().text(first.searchText(), "submitted").resolve()))
        .allSatisfy(
            same ->
                assertThat(same.settings().recipeChoice().note())
                    .startsWith("model.hidden-size chose"));
    assertThat(
            List.of(
                new ConfigSources().file(stored).resolve(),
                new ConfigSources().run(stored).assignment("from-scratch.parameters=1M").resolve()))
        .allSatisfy(other -> assertThat(other.settings().recipeChoice().note()).isEmpty());
  }

  @Test
  void the_paper_and_a_study_have_fixed_sizes() throws InvalidConfigException {
    for (ConfigSources sources :
        List.of(new ConfigSources().preset("paper"), new ConfigSources().forStudy())) {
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
    assertThat((float) ((PartsCost) config.recipe().charge(2000)).weight()).isEqualTo(weight);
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
