package org.actornas.languagemodel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Exchanger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.export.BestCellFolder;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.TextScore;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.Checkpoint;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.TrainingCheckpoints;
import org.actornas.languagemodel.training.lease.StateExport;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.StepMeter;
import org.actornas.worker.engine.Workload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real engines train the winner of one stage for 120 minibatches, alone or as a team of two. */
@Timeout(120)
@Tag("integration")
class WinnerLeasesTest {

  private static final int TOTAL = 120;
  private static final Recipe RECIPE =
      SmallRecipes.oneStage(
          2, SmallTraining.bounded().with(new Sizing.Given(8, 16)), LstmSize.NONE, CostModel.CPU);
  private static final Architecture MODEL =
      RECIPE.cells().architecture(RecurrentCell.lstm(Parts.NONE));

  /** The splits are long enough for a team to share their tests. */
  private static final Corpus TEXT = SmallTraining.corpus(12, tokens(5000), tokens(20_100));

  @TempDir private Path run;
  private final RecurrentProblem problem =
      SmallRecipes.problem(RECIPE, Path.of("unread"), Duration.ZERO);
  private final List<Engine> engines = new ArrayList<>();
  private final Exchanger<List<BlockDelta>> meeting = new Exchanger<>();
  private final AtomicLong steps = new AtomicLong();
  private final List<BlockName> notes = new CopyOnWriteArrayList<>();

  private static int[] tokens(int count) {
    return IntStream.range(0, count).map(i -> i % 17 == 0 ? i / 1700 : i % 11).toArray();
  }

  @BeforeEach
  void open() {
    Workload work = problem.on(TEXT);
    for (int rank = 0; rank < 2; rank++) {
      engines.add(
          work.engine(
              new Workload.Seat(
                  SessionSettings.singleThreaded(), new AtomicLong(), run, Optional.empty())));
      engines.get(rank).install(work.supernet().orElseThrow().initialValues());
    }
  }

  @AfterEach
  void close() {
    engines.forEach(Engine::close);
  }

  private static Work.TrainModel work(String name, long from, long until) {
    return new Work.TrainModel(
        List.of(MODEL), name, false, 0, from, until, TOTAL, List.of(Choice.LEARNING_RATE.at(0.02)));
  }

  /** A worker that is asked to end its lease at a position. */
  private final class Member implements Engine.Listener {
    private final long end;
    private long position;

    Member(long end) {
      this.end = end;
    }

    @Override
    public void nearlyDone() {}

    @Override
    public void stepped(StepMeter.Steps taken) {
      steps.incrementAndGet();
      position = taken.minibatches();
    }

    @Override
    public boolean endsEarly() {
      return position >= end;
    }

    @Override
    public List<BlockDelta> average(long step, List<BlockDelta> own) {
      List<BlockDelta> other = Assertions.assertDoesNotThrow(() -> meeting.exchange(own));
      if (own.get(0).isNote()) {
        notes.add(own.get(0).name());
        return List.of(own.get(0), other.get(0));
      }
      return IntStream.range(0, own.size())
          .mapToObj(
              i ->
                  new BlockDelta(
                      own.get(i).name(),
                      0,
                      Bfloat16.mean(List.of(own.get(i).values(), other.get(i).values()))))
          .toList();
    }
  }

  /**
   * @param period 0 for a single worker
   */
  private Outcome.Evaluated lease(Work.TrainModel work, int period, long end) {
    if (period == 0) {
      return engines.get(0).trainModel(work, new Member(end));
    }
    IntFunction<Outcome.Evaluated> part =
        rank ->
            engines
                .get(rank)
                .trainModel(work.inTeam(new DataParallel(rank, 2, period)), new Member(end));
    CompletableFuture<Outcome.Evaluated> assistant =
        CompletableFuture.supplyAsync(() -> part.apply(1));
    Outcome.Evaluated outcome = part.apply(0);
    assertThat(assistant.join().untrained()).isEqualTo(outcome.untrained());
    return outcome;
  }

  private Path unpacked(String state) throws IOException {
    FolderShelf.in(RunFile.copies(run)).load(state, run.resolve(state), () -> {});
    return run.resolve(state);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, DataParallel.EVERY_STEP, DataParallel.SHORTEST_PERIOD})
  void a_lease_that_ends_early_goes_on_alike_from_the_kept_and_from_the_saved_model(int period)
      throws IOException {
    long done = TOTAL - lease(work("finals-1", 0, TOTAL), period, 50).untrained();
    Work.TrainModel rest = work("finals-1", done, TOTAL);
    Path state = RunFile.copies(run).resolve("finals-1-" + done + ".zip");
    byte[] saved = Files.readAllBytes(state);
    if (period != DataParallel.SHORTEST_PERIOD) { // an assistant that averages weights must load
      Files.delete(state);
    }

    Outcome.Evaluated kept = lease(rest.continuing(), period, TOTAL);
    Files.write(state, saved);

    assertThat(done).isBetween(50L, 67L);
    assertThat(steps)
        .as("no step is repeated")
        .hasValueLessThanOrEqualTo(period == 0 ? TOTAL : 146);
    assertThat(kept.reports().get(0).number(ModelNumbers.TEST)).isLessThan(12);
    assertThat(lease(rest, period, TOTAL)).isEqualTo(kept);
  }

  @Test
  void a_team_shares_the_last_tests_and_gets_the_score_of_the_exported_model() throws IOException {
    Report report =
        lease(work("finals-1", 0, TOTAL), DataParallel.EVERY_STEP, TOTAL).reports().get(0);

    assertThat(notes).as("two workers and two splits").hasSize(4);
    try (ExportedModel model =
        ExportedModel.open(RunFile.BEST.in(unpacked("finals-1-120")), TEXT.lexicon())) {
      List<String> words =
          Arrays.stream(TEXT.tokens(Split.TEST)).mapToObj(TEXT.vocabulary()::word).toList();
      assertThat(TextScore.inStreams(model, words, 3).perplexity())
          .isCloseTo(report.number(ModelNumbers.TEST), withinPercentage(0.001));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {60, TOTAL})
  void an_unfinished_model_has_the_averaged_weights_also_if_its_lease_ended_early(int until)
      throws IOException {
    lease(work("finals-1", 0, until), 0, 60);
    Path state = unpacked("finals-1-60");
    Path model = Files.createDirectory(run.resolve("model"));
    Identity identity =
        TrainingCheckpoints.identity(
            problem.trainings().identity().apply(TEXT.hash()),
            RECIPE.cells().cell(MODEL),
            RECIPE.cells().nodeForm());
    Checkpoint saved =
        new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(state), identity)
            .load()
            .orElseThrow()
            .value();
    Path expected = Files.createDirectory(run.resolve("expected"));
    BestCellFolder.writeModel(
        expected,
        RECIPE.training().shape(RECIPE.cells().cell(MODEL), RECIPE.cells().nodeForm(), TEXT),
        Objects.requireNonNull(saved.averages()),
        1,
        TEXT);

    new StateExport(RECIPE, problem.trainings(), TEXT)
        .write(work("finals-1", 60, TOTAL), state, model);

    assertThat(saved.averages()).isNotEqualTo(saved.weights());
    assertThat(model.resolve("model.safetensors"))
        .hasSameBinaryContentAs(expected.resolve("model.safetensors"));
  }
}
