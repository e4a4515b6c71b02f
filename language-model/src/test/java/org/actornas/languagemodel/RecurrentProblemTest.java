package org.actornas.languagemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.onestage.FurtherRecipe;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Plan;
import org.actornas.runs.Presentation;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.Summary;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.plan.WinnerRules;
import org.actornas.runs.results.EpochsFile;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.SeenLines;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes each kind of recipe through its steps on one worker, and reads what it says about the
 * result.
 */
class RecurrentProblemTest {
  private static final int TOTAL = 120;
  private static final PolicySettings POLICY =
      new PolicySettings(
          8,
          1,
          1,
          0.1f,
          0.01f,
          new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
          new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 0));

  @TempDir private Path run;

  private RecurrentProblem problem(boolean isOneStage) throws IOException {
    TrainingSettings small = SmallTraining.bounded();
    Recipe recipe =
        isOneStage
            ? SmallRecipes.oneStage(
                2, small.with(new Sizing.Given(8, 16)), LstmSize.SAME_TIME, CostModel.CPU)
            : SmallRecipes.retraining(
                new Cells(2, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.withParts()),
                small.with(new Sizing.Filling(0, 5000)),
                List.of(Choice.DROPOUT));
    return SmallRecipes.problem(recipe, SmallRecipes.story(run, 1500), Duration.ZERO);
  }

  private static Architecture model(RecurrentProblem problem) {
    return problem
        .recipe()
        .cells()
        .architecture(RecurrentCell.lstm(Parts.NONE.with(PartKind.GATE, 1)));
  }

  /** Opens a worker, and trains its shared weights. */
  private Engine engine(RecurrentProblem problem, int minibatches) throws SearchFailedException {
    Workload work = problem.load();
    Supernet net = work.supernet().orElseThrow();
    Engine engine =
        work.engine(
            new Workload.Seat(
                SessionSettings.singleThreaded(), new AtomicLong(), run, Optional.empty()));
    engine.install(net.initialValues());
    engine.train(
        new Work.TrainShared(Collections.nCopies(minibatches, model(problem)), net.start(0), 1, 0),
        net.initialValues(),
        () -> {});
    return engine;
  }

  private static Report train(Engine engine, Architecture model, boolean yardstick, long until) {
    List<Report.NamedNumber> settings = List.of(Choice.LEARNING_RATE.at(0.02));
    String name = "finals-" + (yardstick ? 0 : 1);
    return engine
        .trainModel(
            new Work.TrainModel(List.of(model), name, yardstick, 0, 0, until, TOTAL, settings),
            () -> {})
        .reports()
        .get(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void only_the_winner_of_one_stage_begins_at_the_shared_weights(boolean isOneStage)
      throws Exception {
    RecurrentProblem problem = problem(isOneStage);
    Architecture model = model(problem);

    try (Engine cold = engine(problem, 1);
        Engine warm = engine(problem, 200)) {
      double ratio =
          train(warm, model, false, 4).number("perplexity")
              / train(cold, model, false, 4).number("perplexity");

      assertThat(ratio).matches(value -> isOneStage ? value < 0.5 : value == 1);
      assertThat(train(warm, model, true, 4).number("perplexity"))
          .isEqualTo(train(cold, model, true, 4).number("perplexity"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true, trained, about as much processor time, a part of the validation split",
    "false, from scratch, the same 120 minibatches, the whole validation split"
  })
  void the_result_is_described_in_the_words_of_its_recipe(
      boolean isOneStage, String label, String effort, String scoredOn) throws Exception {
    RecurrentProblem problem = problem(isOneStage);
    Summary summary = searched(problem);
    RunSnapshot result = summary.result();
    Presentation shown = problem.presentation();

    assertThat(shown.conclusions(summary).get("Result"))
        .anyMatch(text -> text.contains("after " + effort));
    assertThat(shown.table(summary).toString()).contains(label);
    assertThat(shown.measuredOn(result.candidates().findFirst().orElseThrow())).contains(scoredOn);
    assertThat(shown.words()).containsEntry("in_derivation", "on " + scoredOn);
    Presentation cut = new LanguageModelPresentation(problem.recipe(), true, 8000);
    assertThat(
            cut.table(summary) + cut.sentence(summary, summary.best().orElseThrow()) + cut.words())
        .contains("on up to about 8,000 validation tokens")
        .doesNotContain("whole");
    assertThat(shown.notes(result, List.of()).toString()).contains("hardly trained", effort);
    assertThat(shown.sentence(summary, summary.best().orElseThrow()))
        .contains("lstm + gate", "bits per byte");
    assertThat(shown.mainFacts(result).get("recipe"))
        .startsWith(isOneStage ? "one-stage: an LSTM" : "parts: cells of up to 2 nodes");
    assertThat(shown.facts(result))
        .containsEntry(
            isOneStage ? "hidden size" : "hidden size of the shared model",
            isOneStage ? "16" : "8");
    assertThat(shown.finalsTable(result).orElseThrow().charts().isEmpty()).isEqualTo(isOneStage);
    assertThat(shown.json(summary).orElseThrow().toString()).contains("bestCell=lstm + gate");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_recipe_chooses_the_final_stage(boolean isOneStage) throws Exception {
    RecurrentProblem problem = problem(isOneStage);
    CorpusFacts text = problem.load().corpus().orElseThrow();

    assertThat(problem.workOn(text).finalStage())
        .isInstanceOf(isOneStage ? WinnerRules.class : Variants.class);
    assertThat(problem.workOn(text).finals().orElseThrow().total()).isEqualTo(TOTAL);
    assertThat(problem.workOn(text).sizes().pass() < text.validTokens())
        .as("scores a part")
        .isEqualTo(isOneStage);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void further_training_begins_at_the_score_and_the_weights_of_an_exported_model(boolean isOneStage)
      throws Exception {
    RecurrentProblem first = problem(isOneStage);
    double exported;
    try (Engine engine = engine(first, 1)) {
      exported = train(engine, model(first), false, TOTAL).number("perplexity");
    }
    Path state = Files.createDirectory(run.resolve("state"));
    String saved =
        Disk.list(RunFile.copies(run)).get(0).getFileName().toString().replace(".zip", "");
    FolderShelf.in(RunFile.copies(run)).load(saved, state, () -> {});
    Path base = RunFile.BEST.in(state);
    RecurrentProblem further =
        new RecurrentProblem(
            new ConfiguredCorpus(
                first.corpus().path(),
                first.corpus().reading(),
                0,
                Optional.of(base),
                SeenLines.NONE),
            first.schedule().ofOneModel(),
            first.validation(),
            new FurtherRecipe(
                first.recipe(), first.recipe().cells().cell(model(first)), Optional.of(base)),
            first.trainings());
    Workload work = further.load();
    Architecture only = model(further);

    try (Engine engine =
        work.engine(
            new Workload.Seat(
                SessionSettings.singleThreaded(), new AtomicLong(), state, Optional.empty()))) {
      Report before = engine.score(new Work.Score(List.of(only)), 0, () -> {}).reports().get(0);

      assertThat(before.number("perplexity") / exported).isBetween(0.9999, 1.0001);
      assertThat(train(engine, only, false, 4).number("perplexity")).isLessThan(1.5 * exported);
    }
    assertThat(further.space().size()).isOne();
    assertThat(further.workOn(work.corpus().orElseThrow()).finalStage())
        .isInstanceOf(WinnerRules.class);
    assertThat(further.workOn(work.corpus().orElseThrow()).finals().orElseThrow().yardsticks())
        .isZero();
  }

  /** Scores one candidate, and trains it and the yardstick to the end. */
  private Summary searched(RecurrentProblem problem) throws SearchFailedException {
    Architecture model = model(problem);
    try (Engine engine = engine(problem, 60)) {
      Report scored = engine.score(new Work.Score(List.of(model)), 0, () -> {}).reports().get(0);
      Report winner = train(engine, model, false, TOTAL);
      Map<String, Double> lstm = train(engine, model, true, TOTAL).numbersByName();
      Trial.Origin origin = new Trial.Origin(0, "w", 0, 0);
      RunSnapshot result =
          RunSnapshot.of(
                  RunState.FINISHED,
                  new Plan(problem, StrategyName.ENAS, 1, POLICY),
                  problem.load().corpus(),
                  List.of(new EpochsFile.Epoch(1, Map.of(), 1)),
                  List.of(
                      new Trial(new Trial.Position(Phase.DERIVATION, 1, 0), model, scored, origin),
                      new Trial(new Trial.Position(Phase.FINALS, 1, 0), model, winner, origin)))
              .with(
                  Optional.of(
                      new FinalsResult(
                          1,
                          TOTAL,
                          winner.numbersByName(),
                          lstm,
                          List.of(
                              new FinalsResult.Model(
                                  model.text(), false, TOTAL, winner.numbersByName()),
                              new FinalsResult.Model("", true, TOTAL, lstm)),
                          List.of(),
                          Map.of())));
      return new Summary(
          new Summary.Run("small", 1, true, run, Map.of()),
          result,
          Summary.Samples.of(result),
          new Summary.Cost(Map.of(), Map.of()),
          List.of());
    }
  }
}
