package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.languagemodel.recipe.retrain.PartsCost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class NamedRecipeTest {
  @TempDir private Path folder;

  private static ConfigSources sources(String assignments) {
    ConfigSources sources = new ConfigSources();
    Stream.of(assignments.split(" ")).forEach(sources::assignment);
    return sources;
  }

  /** The keys whose values differ, apart from those that record the choice of the recipe. */
  private static List<String> differences(ConfigSources one, ConfigSources other)
      throws InvalidConfigException {
    Map<String, String> values = other.resolve().settings().values();
    return one.resolve().settings().values().entrySet().stream()
        .filter(entry -> !entry.getValue().equals(values.get(entry.getKey())))
        .map(entry -> entry.getKey().substring("nas.".length()))
        .filter(key -> !key.startsWith("run.recipe"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "corpus.tokens=words, one-stage",
    "corpus.tokens=subwords, one-stage",
    "from-scratch.parameters=100k, one-stage",
    "from-scratch.hidden-size=32 finals.budget=0, one-stage",
    "evaluation.kind=scratch, fixed"
  })
  void a_search_without_a_name_has_the_main_recipe_if_it_shares_weights(String keys, String name)
      throws InvalidConfigException {
    assertThat(sources(keys).resolve().settings().recipeName()).contains(name);
  }

  @Test
  void a_study_and_the_presets_of_the_paper_have_fixed_sizes() throws InvalidConfigException {
    for (ConfigSources sources :
        List.of(
            new ConfigSources().forStudy(),
            new ConfigSources().text("nas.study.seeds = [1, 2]", "my.conf").forCluster(),
            new ConfigSources().preset("paper"),
            new ConfigSources().preset("ptb-small"))) {
      assertThat(sources.resolve().settings().recipeName()).contains("fixed");
    }
  }

  static Stream<Arguments> independentKeys() {
    return Stream.of("bounded", "parts")
        .flatMap(
            name ->
                Stream.of(
                        "model.hidden-size=128",
                        "model.embedding-size=32",
                        "from-scratch.hidden-size=32",
                        "from-scratch.embedding-size=32",
                        "from-scratch.l2=0.001",
                        "from-scratch.optimizer=sgd",
                        "from-scratch.adamw.learning-rate=0.002",
                        "from-scratch.dropout.input=0.3",
                        "finals.yardstick=same-width",
                        "finals.budget=0",
                        "search-space.nodes=6",
                        "evaluation.kind=scratch")
                    .map(key -> Arguments.of(name, key)));
  }

  @ParameterizedTest
  @MethodSource("independentKeys")
  @CsvSource({
    "fixed, search-space.parts=true",
    "fixed, from-scratch.optimizer=adamw",
    "bounded, run.strategy=darts"
  })
  void a_key_changes_only_itself(String name, String assignment) throws InvalidConfigException {
    String recipe = "run.recipe=" + name;

    assertThat(differences(sources(recipe + " " + assignment), sources(recipe)))
        .containsExactly(assignment.replaceFirst("=.*", ""));
    assertThat(sources(recipe + " " + assignment).resolve().settings().recipeName()).contains(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fixed | from-scratch.parameters=1M | the recipe fixed has no bound",
        "fixed | from-scratch.adamw.warm-up=3 | Set from-scratch.optimizer = adamw",
        "fixed | finals.choose=[embedding-size] | keeps the given sizes",
        "bounded | from-scratch.parameters=0 | the recipe bounded needs a bound",
        "bounded | search-space.parts=true | --recipe parts",
        "bounded | search.time-weight=0.1 | only parts are charged",
        "bounded | from-scratch.learning-rate.initial=5 | use the keys of from-scratch.adamw",
        "parts | from-scratch.parameters=0 | the recipe parts needs a bound",
        "parts | from-scratch.average-after=3 | does not use this key with from-scratch.optimizer = adamw",
        "parts | search-space.parts=false | --recipe bounded",
        "parts | model.share-depth=true | the controller decides the depth",
        "parts | finals.choose=[nodes] | lets the controller decide the nodes",
        "parts | run.strategy=darts | has no gradient",
        "parts | constraints=[{name=microseconds_per_token,max=40}] | cannot search for a time per token"
      })
  void a_key_that_the_recipe_cannot_honour_is_rejected_with_the_reason(
      String name, String assignment, String reason) {
    assertThatThrownBy(() -> sources("run.recipe=" + name + " " + assignment).resolve())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("--set " + assignment, reason)
        .hasMessageNotContaining("-defaults.conf");
  }

  @Test
  void a_program_has_no_recipe_and_a_wrong_name_gets_a_suggestion() throws InvalidConfigException {
    assertThat(sources("evaluation.kind=java").resolve().settings().recipeName()).isEmpty();
    assertThatThrownBy(() -> sources("run.recipe=parts evaluation.kind=java").resolve())
        .hasMessageContaining("only the language model has recipes");
    assertThatThrownBy(() -> sources("run.recipe=part").resolve())
        .hasMessageContainingAll("fixed, bounded, parts, one-stage", "did you mean parts");
  }

  @Test
  void a_preset_gives_way_to_the_recipe_and_its_run_can_be_repeated() throws Exception {
    ResolvedConfig first = sources("run.recipe=parts").preset("ptb-small").resolve();
    Path stored = Files.writeString(folder.resolve("config.conf"), first.runText());

    assertThat(first.settings().recipe().description())
        .isEqualTo("cells of up to 4 nodes with parts, sizes that fill 240,000 parameters, AdamW");
    assertThat(first.settings().recipe().sharedSizes().sizing().roughHidden()).isEqualTo(200);
    assertThat(
            differences(
                new ConfigSources().file(stored), sources("run.recipe=parts").preset("ptb-small")))
        .isEmpty();
  }

  @Test
  void in_a_file_with_all_keys_only_a_changed_unused_key_is_rejected() throws Exception {
    String all = sources("run.recipe=parts").resolve().runText();
    Path shorter =
        Files.writeString(folder.resolve("a.conf"), all.replace("final-samples = 50", ""));
    Path changed =
        Files.writeString(
            folder.resolve("b.conf"), all.replace("average-after = 2", "average-after = 3"));

    assertThat(differences(new ConfigSources().file(shorter), sources("run.recipe=parts")))
        .isEmpty();
    assertThatThrownBy(() -> new ConfigSources().file(changed).resolve())
        .hasMessageContainingAll("has an error", "nas.from-scratch.average-after = 3", "b.conf:");
  }

  @Test
  void the_command_line_may_change_the_optimizer_of_a_file_and_the_result_can_be_submitted()
      throws Exception {
    Path file = Files.writeString(folder.resolve("a.conf"), "nas.from-scratch.adamw.warm-up = 5");

    String text =
        sources("run.recipe=bounded from-scratch.optimizer=sgd").file(file).resolve().searchText();

    assertThat(
            new ConfigSources().text(text, "submitted").resolve().settings().recipe().description())
        .endsWith("SGD");
  }

  @Test
  void a_bound_replaces_the_widths_of_a_stored_run() throws Exception {
    Path stored =
        Files.writeString(
            folder.resolve("config.conf"), sources("run.recipe=fixed").resolve().runText());
    ConfigSources bounded =
        new ConfigSources()
            .run(stored)
            .assignment("run.recipe=bounded")
            .assignment("from-scratch.parameters=1M");

    assertThat(bounded.resolve().settings().values())
        .containsEntry("nas.from-scratch.hidden-size", "0");
  }

  @ParameterizedTest
  @CsvSource({
    "from-scratch.parameters=3MB, 1.5M",
    "from-scratch.parameters=2.5, 1.5M",
    "from-scratch.hidden-size=0, from 1 to",
    "finals.choose=[depth], embedding-size"
  })
  void a_wrong_value_names_a_right_one(String assignment, String right) {
    assertThatThrownBy(() -> sources("run.recipe=fixed " + assignment).resolve())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(right);
  }

  @ParameterizedTest
  @CsvSource({
    "run.recipe=parts, true, 0",
    "run.recipe=parts budget.time=1h, true, 0.1",
    "run.recipe=bounded budget.time=1h, false, 0",
    "run.recipe=fixed search-space.parts=true, true, 0"
  })
  void a_budget_of_time_charges_for_the_parts(String assignments, boolean parts, float weight)
      throws InvalidConfigException {
    SearchConfig config = sources(assignments).resolve().settings();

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
    assertThatThrownBy(
            () -> sources("run.recipe=fixed search-space.parts=true " + assignment).resolve())
        .hasMessageContaining(reason);
  }
}
