package org.actornas.languagemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.ExpectedWorkers.Announced;
import org.actornas.languagemodel.fit.ExpectedWorkers.Node;
import org.actornas.languagemodel.fit.ExpectedWorkers.Teamwork;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.AdamWMethod;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.runs.SearchFailedException;
import org.actornas.tensorflow.Device;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFitTest {
  private static final String TRAINING = OpenKeys.TRAINING;
  private static final TrainingSettings USUAL =
      new TrainingSettings(
          new TrainingSettings.Sizes(new Sizing.Given(40, 112), 32, 20, false),
          Regularization.none(1, 0.5f),
          new TrainingSettings.Descent(0.007f, new AdamWMethod(0.1f, 30, 0)),
          new TrainingSettings.Limits(40, 0, Optional.empty()),
          32,
          1);
  private static final OpenKeys ALL = new OpenKeys(key -> true);
  private static final Teamwork USUAL_TEAM = new Teamwork(OptionalInt.empty(), true);
  private static final Device GPU = new Device("gpu:0");

  @TempDir private static Path folder;
  private static Path text;

  @BeforeAll
  static void write() throws IOException {
    text = SmallRecipes.story(folder, 100_000);
  }

  private static RecurrentProblem oneStage(CostModel device, int seconds) {
    return SmallRecipes.problem(
        SmallRecipes.oneStage(4, USUAL, LstmSize.NONE, device), text, Duration.ofSeconds(seconds));
  }

  private static RecurrentProblem bounded(int seconds) {
    Cells cells = new Cells(4, NodeForm.HIGHWAY, CellOutput.LEAVES);
    return SmallRecipes.problem(
        SmallRecipes.retraining(cells, USUAL.with(new Sizing.Filling(0, 240_000)), List.of()),
        text,
        Duration.ofSeconds(seconds));
  }

  private static TextFit fit(RecurrentProblem problem, OpenKeys open, Device... devices)
      throws SearchFailedException {
    return TextFit.of(
            problem,
            open,
            new ExpectedWorkers(
                List.of(new Node(List.of(devices), 0)),
                Announced.NOTHING,
                USUAL_TEAM,
                devices[0],
                false),
            () -> 0)
        .orElseThrow();
  }

  private static int value(TextFit fit, String key) {
    return (Integer) Objects.requireNonNull(fit.values().get(TRAINING + key));
  }

  @Test
  void only_a_text_that_cannot_fill_the_evaluations_gets_fewer_streams(@TempDir Path other)
      throws Exception {
    String key = "nas.evaluation.batch-size";
    TrainingSettings oneStream =
        new TrainingSettings(
            USUAL.sizes(), USUAL.regularization(), USUAL.descent(), USUAL.limits(), 1, 1);
    RecurrentProblem problem =
        SmallRecipes.problem(
            SmallRecipes.oneStage(4, oneStream, LstmSize.NONE, CostModel.CPU),
            SmallRecipes.story(other, 100),
            Duration.ofMinutes(1));
    int tokens = problem.corpus().load().facts().validTokens();

    assertThat(fit(problem, ALL, Device.CPU).values()).containsEntry(key, tokens / 21);
    assertThat(fit(problem, new OpenKeys(open -> !open.equals(key)), Device.CPU).values())
        .doesNotContainKey(key);

    SmallRecipes.story(other, 400);
    assertThat(fit(problem, ALL, Device.CPU).values()).doesNotContainKey(key);
  }

  @Test
  void more_time_and_more_workers_give_one_stage_a_wider_model() throws SearchFailedException {
    int least = value(fit(oneStage(CostModel.CPU, 120), ALL, Device.CPU), "hidden-size");

    assertThat(value(fit(oneStage(CostModel.CPU, 600), ALL, Device.CPU), "hidden-size"))
        .isGreaterThan(least);
    assertThat(
            value(
                fit(oneStage(CostModel.CPU, 120), ALL, Device.CPU, Device.CPU, Device.CPU),
                "hidden-size"))
        .isGreaterThan(least);
  }

  @Test
  void a_gpu_gets_a_larger_minibatch_and_the_lines_say_what_is_assumed()
      throws SearchFailedException {
    RecurrentProblem problem = oneStage(CostModel.GPU, 3600);

    TextFit fit = fit(problem, ALL, GPU, GPU);

    assertThat(fit.values())
        .containsEntry(TRAINING + "batch-size", 64)
        .containsEntry("nas.finals.average-gradients", false);
    assertThat(String.join("\n", FitLines.of(fit, problem, problem).lines()))
        .contains(
            "may end the training before --time", "sized for 1 GPU, ", "minibatches of 64 x 20");
  }

  @Test
  void a_run_that_is_too_short_to_compile_is_sized_for_a_slower_gpu() {
    CellShape model =
        USUAL
            .with(new Sizing.Given(8, 16))
            .shape(RecurrentCell.lstm(Parts.NONE), NodeForm.HIGHWAY, 100);
    TrainingSettings.Sizes minibatch = USUAL.sizes();

    assertThat(CostModel.GPU.tokensPerSecond(model, minibatch, Duration.ofSeconds(59)))
        .isLessThan(CostModel.GPU.tokensPerSecond(model, minibatch, Duration.ofSeconds(60)) / 2);
  }

  @Test
  void a_key_that_the_user_has_set_gets_no_value_and_the_others_follow_it()
      throws SearchFailedException {
    OpenKeys open =
        new OpenKeys(key -> !key.endsWith("hidden-size") && !key.endsWith("dropout.input"));

    TextFit fit = fit(oneStage(CostModel.CPU, 3600), open, Device.CPU);

    assertThat(fit.values())
        .doesNotContainKeys(TRAINING + "hidden-size", TRAINING + "dropout.input")
        .containsKey(TRAINING + "dropout.output")
        .containsEntry(OpenKeys.VOCABULARY, 1200);
  }

  @Test
  void a_bound_follows_the_time_and_the_device_and_stays_without_a_time()
      throws SearchFailedException {
    RecurrentProblem problem = bounded(60);
    TextFit onGpu = fit(problem, ALL, GPU);

    assertThat(value(fit(bounded(0), ALL, Device.CPU), "parameters")).isEqualTo(240_000);
    assertThat(value(fit(problem, ALL, Device.CPU), "parameters")).isEqualTo(110_000);
    assertThat(value(fit(problem, ALL, Device.CPU, Device.CPU), "parameters")).isEqualTo(160_000);
    assertThat(value(onGpu, "parameters")).isEqualTo(500_000);
    assertThat(String.join("\n", FitLines.of(onGpu, problem, problem).lines()))
        .contains("at most 500,000 parameters", "one GPU with the speed of 20 CPU cores");
  }

  @Test
  void a_search_with_fixed_sizes_is_told_that_its_time_sizes_nothing()
      throws SearchFailedException {
    Recipe fixed =
        SmallRecipes.retraining(
            new Cells(2, NodeForm.HIGHWAY, CellOutput.LEAVES), USUAL, List.of());
    RecurrentProblem problem = SmallRecipes.problem(fixed, text, Duration.ofMinutes(1));

    assertThat(
            TextFit.of(
                problem,
                ALL,
                new ExpectedWorkers(List.of(), Announced.NOTHING, USUAL_TEAM, Device.CPU, true),
                () -> 0))
        .isEmpty();
    assertThat(FitLines.whyNone(problem, ALL))
        .singleElement()
        .asString()
        .contains("do not follow from --time");
  }

  private static TextFit onCards(RecurrentProblem problem, OpenKeys open, long... mib)
      throws SearchFailedException {
    List<Node> nodes =
        LongStream.of(mib).mapToObj(one -> new Node(List.of(GPU), one << 20)).toList();
    return TextFit.of(
            problem,
            open,
            new ExpectedWorkers(nodes, Announced.NOTHING, USUAL_TEAM, Device.CPU, true),
            () -> 0)
        .orElseThrow();
  }

  @Test
  void the_smallest_card_shrinks_the_minibatch_and_then_the_model() throws SearchFailedException {
    RecurrentProblem problem = oneStage(CostModel.GPU, 3600);

    TextFit ample = onCards(problem, ALL, 16_000, 16_000);
    TextFit tight = onCards(problem, ALL, 16_000, 2834);
    TextFit tiny = onCards(problem, ALL, 16_000, 2722);

    assertThat(ample.values()).containsEntry(TRAINING + "batch-size", 64);
    assertThat(tight.values()).doesNotContainKey(TRAINING + "batch-size");
    assertThat(value(tight, "hidden-size"))
        .isEqualTo(value(ample, "hidden-size"))
        .isGreaterThan(value(tiny, "hidden-size"));
    assertThat(String.join("\n", FitLines.of(tiny, problem, problem).lines()))
        .contains("has 2.7 GiB per worker, which limits the model")
        .doesNotContain("warning");
  }

  private static RecurrentProblem withBound(int parameters) {
    return SmallRecipes.problem(
        SmallRecipes.oneStage(
            4, USUAL.with(new Sizing.Filling(0, parameters)), LstmSize.NONE, CostModel.GPU),
        text,
        Duration.ofHours(24));
  }

  @Test
  void a_given_size_that_exceeds_a_card_gets_a_warning_with_its_key() throws SearchFailedException {
    RecurrentProblem problem = withBound(100_000_000);

    assertThat(FitLines.of(onCards(problem, ALL, 4096), problem, problem).lines())
        .anyMatch(
            line ->
                line.matches(
                    "warning: .* GiB of GPU memory.* has 4.0 GiB .* or from-scratch.parameters"));
  }

  @Test
  void a_lease_of_a_large_model_takes_at_least_a_second_for_each_million_parameters()
      throws SearchFailedException {
    TextFit fit = fit(withBound(100_000_000), ALL, GPU);

    int lease =
        (Integer) Objects.requireNonNull(fit.values().get("nas.finals.minibatches-per-lease"));
    // a token takes 6 operations for each parameter, at 9 TFLOP/s
    assertThat(6e6 / 9e12 * lease * value(fit, "batch-size") * 20).isGreaterThan(1);
  }

  /** The parameters times the tokens for which a search with so many announced workers is sized. */
  private static double work(int workers, Teamwork teamwork) throws SearchFailedException {
    var expected =
        new ExpectedWorkers(
            List.of(), new Announced(OptionalInt.of(workers), 0), teamwork, Device.CPU, true);
    return TextFit.of(
            oneStage(CostModel.CPU, 10),
            new OpenKeys(key -> !key.endsWith("hidden-size")),
            expected,
            () -> 0)
        .orElseThrow()
        .chosen()
        .rules()
        .work();
  }

  @ParameterizedTest
  @CsvSource({
    "2, true, , 1.67",
    "16, true, , 7.8",
    "16, false, , 4",
    "64, true, , 7.8",
    "16, true, 4, 3.31"
  })
  void a_team_is_sized_for_the_way_in_which_it_averages(
      int workers, boolean gradients, @Nullable Integer most, double speedUp)
      throws SearchFailedException {
    var teamwork =
        new Teamwork(most == null ? OptionalInt.empty() : OptionalInt.of(most), gradients);

    assertThat(work(workers, teamwork) / work(1, teamwork)).isCloseTo(speedUp, Offset.offset(0.01));
  }
}
