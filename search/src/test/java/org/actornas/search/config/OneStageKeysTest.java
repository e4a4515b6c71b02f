package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.checkpoint.Identity;
import org.actornas.languagemodel.fit.ExpectedWorkers.Announced;
import org.actornas.languagemodel.fit.ExpectedWorkers.Node;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.speed.TimeCharge;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.search.lifecycle.FittedDefaults;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OneStageKeysTest {
  private static ResolvedConfig demo(String assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().demo();
    Stream.of(assignments.split(" ")).forEach(sources::assignment);
    return sources.resolve();
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=2, SAME_TIME, true",
    "budget.time=60s run.strategy=random search-space.nodes=3, SAME_TIME, true",
    "from-scratch.parameters=100k, SAME_TIME, false",
    "finals.yardstick=none search-space.lookup=false, NONE, false",
    "run.recipe=one-stage corpus.tokens=subwords, NONE, false",
    "run.recipe=one-stage corpus.path=book.txt search-space.lookup=true, NONE, true"
  })
  void only_the_demo_has_a_yardstick_and_a_lookup_unasked(
      String keys, LstmSize lstm, boolean looksUp) throws InvalidConfigException {
    Recipe recipe = demo(keys).settings().recipe();

    assertThat(recipe.name()).isEqualTo(RecipeName.ONE_STAGE);
    assertThat(recipe.lstm()).isEqualTo(lstm);
    assertThat(recipe.mayLookUp()).isEqualTo(looksUp);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "model.hidden-size=32",
        "model.batch-size=8",
        "finals.candidates=3",
        "run.strategy=darts",
        "search-space.parts=false",
        "search-space.node=plain",
        "search.learning-rate.initial=5",
        "finals.yardstick=same-width from-scratch.parameters=100k"
      })
  void a_key_of_another_recipe_is_rejected_with_the_name_of_one_that_has_it(String keys) {
    assertThatThrownBy(() -> demo(keys))
        .hasMessageMatching("(?s).*--recipe (fixed|bounded|parts).*");
  }

  @ParameterizedTest
  @CsvSource({
    "one-stage, model.hidden-size=32, such as from-scratch.hidden-size",
    "one-stage, finals.choose=[dropout], only the chosen model is trained",
    "one-stage, finals.yardstick=same-width, expected none or same-time",
    "one-stage, from-scratch.hidden-size=0, no bound to fill",
    "one-stage, run.strategy=darts, has no gradient",
    "one-stage, start-with=[{cell=\"0\"}], lstm + layer 0",
    "parts, search-space.lookup=true, needs --recipe one-stage",
    "fixed, finals.yardstick=none, needs --recipe one-stage"
  })
  void a_key_that_a_named_recipe_cannot_honour_is_rejected(
      String recipe, String key, String advice) {
    assertThatThrownBy(() -> demo("run.recipe=" + recipe + " " + key))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(advice);
  }

  @ParameterizedTest
  @CsvSource({"17, training on from the shared weights", "0, training from scratch"})
  void only_a_search_with_finals_says_that_it_trains_on(int budget, String words)
      throws InvalidConfigException {
    SearchConfig search = demo("run.recipe=one-stage finals.budget=" + budget).settings();

    assertThat(search.problem().presentation().training()).isEqualTo(words);
  }

  @Test
  void a_resumed_search_cannot_change_its_model() throws InvalidConfigException {
    Identity begun = demo("run.seed=1").settings().searchOf("");

    assertThat(begun.settings()).containsKeys("nas.run.recipe", "nas.from-scratch.hidden-size");
  }

  @ParameterizedTest
  @CsvSource({"run.seed=2, true", "corpus.path=glosses, true", "corpus.path=private.txt, false"})
  void the_configuration_of_a_run_has_its_lookup_only_for_its_own_text(
      String key, boolean looksUp, @TempDir Path run) throws Exception {
    Path file = Files.writeString(run.resolve("config.conf"), demo("run.seed=1").runText());

    ResolvedConfig repeated = new ConfigSources().file(file).assignment(key).resolve();

    assertThat(repeated.settings().recipe().mayLookUp()).isEqualTo(looksUp);
  }

  @Test
  void a_bound_replaces_the_widths_of_a_stored_run(@TempDir Path run) throws Exception {
    Path file = Files.writeString(run.resolve("config.conf"), demo("run.seed=1").runText());

    TrainingSettings training =
        new ConfigSources()
            .run(file)
            .assignment("from-scratch.parameters=1M")
            .resolve()
            .settings()
            .training();

    assertThat(training.shape(RecurrentCell.lstm(Parts.NONE), NodeForm.HIGHWAY, 2000).parameters())
        .isBetween(600_000L, 1_000_000L);
  }

  @Test
  void the_model_grows_with_the_time_and_the_workers_and_its_leases_stay_short() throws Exception {
    SearchConfig brief = FittedDefaults.of(demo("budget.time=2m"), 2, line -> {}).settings();
    SearchConfig longer = FittedDefaults.of(demo("budget.time=1h"), 2, line -> {}).settings();
    SearchConfig wider = FittedDefaults.of(demo("budget.time=1h"), 8, line -> {}).settings();

    assertThat(
            Stream.of(brief, longer, wider)
                .map(one -> one.training().sizing().givenHidden().orElseThrow()))
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(longer.search().shared().minibatches())
        .isGreaterThan(brief.search().shared().minibatches());
    assertThat(longer.finals().lease()).isLessThan(brief.finals().lease());
  }

  @Test
  void a_submitted_search_is_sized_for_the_gpus_of_its_cluster() throws Exception {
    List<String> lines = new ArrayList<>();
    SearchConfig cpus = onCluster("budget.time=10m", lines, "cpu cpu cpu");
    SearchConfig gpus = onCluster("budget.time=10m", lines, "cpu gpu:0 gpu:1 gpu:1");

    assertThat(lines.stream().filter(line -> line.startsWith("sized for")))
        .satisfiesExactly(
            line -> assertThat(line).contains("3 CPU cores", "32 x 20"),
            line -> assertThat(line).contains("2 GPUs"));
    assertThat(gpus.recipe().device()).isEqualTo(CostModel.GPU);
    assertThat(gpus.training().sizing().roughHidden())
        .isGreaterThan(cpus.training().sizing().roughHidden());
    assertThat(gpus.training().sizes().batch()).isGreaterThan(32);
    assertThat(gpus.training().descent().learningRate())
        .isGreaterThan(cpus.training().descent().learningRate());
  }

  @Test
  void an_empty_cluster_is_taken_for_two_workers_of_the_assumed_device() throws Exception {
    List<String> lines = new ArrayList<>();
    SearchConfig config =
        onCluster(
            "budget.time=10m search.assumed-device=gpu from-scratch.batch-size=48", lines, "");

    assertThat(lines).anyMatch(line -> line.matches("sized for 2 GPUs, .* 48 x 20"));
    assertThat(config.training().descent().learningRate()).isEqualTo(0.007f);
  }

  @Test
  void another_recipe_keeps_its_sizes_on_gpus_and_says_what_it_assumes() throws Exception {
    List<String> lines = new ArrayList<>();
    String keys = "run.recipe=parts budget.time=10m";

    assertThat(onCluster(keys, lines, "gpu:0 gpu:1").values())
        .isEqualTo(FittedDefaults.of(demo(keys), 2, line -> {}).settings().values());
    assertThat(lines).anyMatch(line -> line.contains("the recipe parts assumes that one CPU core"));
  }

  @Test
  void a_bound_gives_the_width_from_which_the_precision_follows() throws Exception {
    SearchConfig parts = demo("run.recipe=parts from-scratch.parameters=5M").settings();
    SearchConfig oneStage = demo("from-scratch.parameters=5M").settings();

    assertThat(oneStage.trainedHidden()).isBetween(600, 750);
    assertThat(PrecisionChoice.note(oneStage)).isEmpty();
    assertThat(PrecisionChoice.note(parts)).isPresent();
  }

  @Test
  void on_a_gpu_a_part_costs_its_launches() throws Exception {
    RecurrentCell lookup = RecurrentCell.lstm(Parts.NONE.with(PartKind.LOOKUP, 1024));
    RecurrentCell layer = RecurrentCell.lstm(Parts.NONE).withLayer(Architecture.of(0));
    TimeCharge cpu = demo("search.assumed-device=cpu").settings().recipe().charge(2000);
    TimeCharge gpu = demo("search.assumed-device=gpu").settings().recipe().charge(2000);

    assertThat(cpu.handicap(lookup)).isGreaterThan(cpu.handicap(layer));
    assertThat(gpu.handicap(lookup)).isLessThan(gpu.handicap(layer));
  }

  private static SearchConfig onCluster(String keys, List<String> lines, String devices)
      throws Exception {
    List<Device> workers =
        Stream.of(devices.split(" ")).filter(one -> !one.isEmpty()).map(Device::new).toList();
    return FittedDefaults.onCluster(
            demo(keys),
            List.of(new Node(workers, 0)),
            Announced.NOTHING,
            first -> lines.addAll(first.lines()))
        .settings();
  }
}
