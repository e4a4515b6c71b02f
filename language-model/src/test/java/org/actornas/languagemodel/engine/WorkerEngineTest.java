package org.actornas.languagemodel.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.checkpoint.Identity;
import org.actornas.languagemodel.SmallRecipes;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.recipe.retrain.PartsCost;
import org.actornas.languagemodel.speed.TimeCost;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.languagemodel.speed.TokenTimes;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.lease.LeaseRunner;
import org.actornas.languagemodel.training.lease.Trainings;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Corpus.Part;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.actornas.text.corpus.Vocabulary;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerEngineTest {
  private static final int VOCABULARY = 20;
  private static final int HIDDEN = 4;
  private static final int BATCH = 2;
  private static final int STEPS = 3;
  private static final CounterRandom RANDOM = new CounterRandom(11);
  private static final WeightsShape SHAPE =
      new WeightsShape(VOCABULARY, HIDDEN, HIDDEN, 3, NodeForm.HIGHWAY);
  private static final ModelSettings MODEL =
      new ModelSettings(
          SHAPE,
          BATCH,
          STEPS,
          new Regularization(new Dropouts(0, 0, 0.3f, 0, 0), Penalties.NONE, 25, 0.25f));

  /**
   * Settings that split {@code CORPUS} into streams of 14 tokens for training, 8 for evaluation and
   * 11 for scoring.
   */
  private static final EngineSettings SETTINGS = settings(CellOutput.LEAVES, 3);

  private static final Corpus CORPUS = corpus(2 * 14, 4 * 8 + 1);
  private static final Architecture CHAIN = Architecture.of(0, 0, 1, 1, 2);
  private static final Architecture STAR = Architecture.of(3, 0, 0, 0, 1);

  private final AtomicLong progress = new AtomicLong();
  private float scratchRate = 1;

  @ParameterizedTest
  @ValueSource(strings = {"cpu", "gpu:0"}) // the graph for a GPU also runs on a CPU
  void after_training_the_model_holds_base_plus_delta_to_the_bit(Device device) {
    List<BlockValue> base = initial(CHAIN, STAR);
    try (WorkerEngine trained = engine(SETTINGS, device);
        WorkerEngine other = engine(SETTINGS, device)) {
      trained.install(base);
      // the high learning rate makes the rounding of base + delta visible
      Engine.Training training =
          trained.train(
              new Work.TrainShared(List.of(CHAIN, STAR, CHAIN), start(), 40f, 0), base, () -> {});

      List<BlockValue> stored = stored(base, training.deltas());
      assertThat(training.advanced()).hasSameSizeAs(base);
      for (int i = 0; i < base.size(); i++) {
        assertThat(training.advanced().get(i).name()).isEqualTo(base.get(i).name());
        assertThat(training.advanced().get(i).version()).isEqualTo(base.get(i).version());
        assertThat(training.advanced().get(i).values())
            .isEqualTo(stored.get(i).values())
            .isNotEqualTo(base.get(i).values());
      }
      // The test cannot read the model's weights. Instead, it installs the stored blocks in a
      // second model and checks that both models train identically.
      other.install(stored);
      StreamCursor next = training.outcome().next();
      assertThat(trained.train(work(next, 3, STAR), stored, () -> {}).deltas())
          .isEqualTo(other.train(work(next, 3, STAR), stored, () -> {}).deltas());
    }
  }

  @Test
  void deltas_name_the_touched_blocks_and_the_versions_that_training_began_from() {
    List<BlockValue> base =
        initial(CHAIN).stream()
            .map(block -> new BlockValue(block.name(), 40, block.values()))
            .toList();
    try (WorkerEngine engine = engine()) {
      engine.install(base);

      List<BlockDelta> deltas = engine.train(work(start(), 0, CHAIN), base, () -> {}).deltas();

      assertThat(deltas)
          .extracting(BlockDelta::name)
          .containsExactlyElementsOf(SHAPE.touchedBy(List.of(RecurrentCell.of(CHAIN.decisions()))));
      assertThat(deltas).allMatch(delta -> delta.baseVersion() == 40);
    }
  }

  @Test
  void the_cursor_moves_on_by_the_steps_and_carries_the_state() {
    List<BlockValue> base = initial(CHAIN);
    try (WorkerEngine engine = engine()) {
      engine.install(base);

      Outcome.Trained outcome =
          engine
              .train(work(new StreamCursor(5, 3, new float[0]), 0, CHAIN, CHAIN), base, () -> {})
              .outcome();

      assertThat(outcome.minibatches()).isEqualTo(2);
      assertThat(outcome.dropped()).isZero();
      assertThat(outcome.loss()).isCloseTo(Math.log(VOCABULARY), within(0.5));
      assertThat(outcome.next().id()).isEqualTo(5);
      assertThat(outcome.next().position()).isEqualTo(3 + 2 * STEPS);
      assertThat(outcome.next().carry()).hasSize(BATCH * HIDDEN).doesNotContain(0f);
    }
  }

  @Test
  void the_state_that_a_cursor_brings_counts() {
    List<BlockValue> base = initial(CHAIN);
    float[] carry = new float[BATCH * HIDDEN];
    Arrays.fill(carry, 0.5f);
    try (WorkerEngine engine = engine()) {
      engine.install(base);
      double fromZero = engine.train(work(start(), 0, CHAIN), base, () -> {}).outcome().loss();
      engine.install(base);
      double fromState =
          engine
              .train(work(new StreamCursor(0, 0, carry), 0, CHAIN), base, () -> {})
              .outcome()
              .loss();

      assertThat(fromState).isNotEqualTo(fromZero);
    }
  }

  @Test
  void at_the_end_of_the_stream_training_begins_again_from_the_zero_state() {
    List<BlockValue> base = initial(CHAIN);
    float[] carry = new float[BATCH * HIDDEN];
    Arrays.fill(carry, 0.5f);
    try (WorkerEngine engine = engine()) {
      engine.install(base);
      Engine.Training fromStart = engine.train(work(start(), 0, CHAIN), base, () -> {});
      engine.install(base);
      // the cursor wraps around, because too few tokens remain for a minibatch at position 11 of 13
      Engine.Training wrapped =
          engine.train(work(new StreamCursor(0, 11, carry), 0, CHAIN), base, () -> {});

      assertThat(wrapped.deltas()).isEqualTo(fromStart.deltas());
      assertThat(wrapped.outcome()).isEqualTo(fromStart.outcome());
    }
  }

  @Test
  void a_lease_of_which_no_step_could_be_applied_moves_nothing_but_the_cursor() {
    List<BlockValue> base = withNaN(initial(CHAIN), CellBlocks.SOFTMAX_BIAS);
    try (WorkerEngine engine = engine()) {
      engine.install(base);

      Engine.Training training = engine.train(work(start(), 0, CHAIN, CHAIN), base, () -> {});

      assertThat(training.deltas()).isEmpty();
      assertThat(training.advanced()).isEmpty();
      assertThat(training.outcome().loss()).isNaN();
      assertThat(training.outcome().dropped()).isEqualTo(2);
      assertThat(training.outcome().next())
          .isEqualTo(new StreamCursor(0, 2 * STEPS, new float[BATCH * HIDDEN]));
    }
  }

  @Test
  void a_step_that_could_not_be_applied_leaves_the_loss_of_the_others() {
    List<BlockValue> sound = initial(CHAIN);
    // an edge that only the second cell uses
    List<BlockValue> base = withNaN(initial(CHAIN, STAR), CellBlocks.edge(0, 2));
    try (WorkerEngine engine = engine()) {
      engine.install(sound);
      double first = engine.train(work(start(), 0, CHAIN), sound, () -> {}).outcome().loss();
      engine.install(base);

      Engine.Training training = engine.train(work(start(), 0, CHAIN, STAR), base, () -> {});

      assertThat(training.outcome().minibatches()).isEqualTo(2);
      assertThat(training.outcome().dropped()).isEqualTo(1);
      assertThat(training.outcome().loss()).isEqualTo(first);
      assertThat(training.outcome().next().carry()).containsOnly(0f);
      assertThat(training.deltas()).hasSameSizeAs(base);
    }
  }

  @Test
  void two_leases_do_what_one_of_both_would() {
    List<BlockValue> base = initial(CHAIN, STAR);
    try (WorkerEngine whole = engine();
        WorkerEngine halves = engine()) {
      whole.install(base);
      Engine.Training one = whole.train(work(start(), 0, CHAIN, STAR, STAR, CHAIN), base, () -> {});

      halves.install(base);
      Engine.Training first = halves.train(work(start(), 0, CHAIN, STAR), base, () -> {});
      Engine.Training second =
          halves.train(work(first.outcome().next(), 2, STAR, CHAIN), first.advanced(), () -> {});

      assertThat(second.outcome().next().position()).isEqualTo(one.outcome().next().position());
      assertThat(second.outcome().next().carry())
          .usingComparatorWithPrecision(1e-5f)
          .containsExactly(one.outcome().next().carry());
      assertThat((first.outcome().loss() + second.outcome().loss()) / 2)
          .isCloseTo(one.outcome().loss(), within(1e-5));
      for (int i = 0; i < base.size(); i++) {
        assertThat(second.advanced().get(i).values())
            .usingComparatorWithPrecision(1e-5f)
            .containsExactly(one.advanced().get(i).values());
      }
    }
  }

  @Test
  void an_evaluation_depends_on_cell_minibatch_and_weights_alone() {
    List<BlockValue> base = initial(CHAIN, STAR);
    try (WorkerEngine engine = engine()) {
      engine.install(base);
      Outcome.Evaluated first = engine.evaluate(new Work.Evaluate(List.of(CHAIN), 1), 8, () -> {});
      engine.evaluate(new Work.Evaluate(List.of(STAR, CHAIN), 0), 8, () -> {});
      engine.score(new Work.Score(List.of(STAR)), 8, () -> {});
      engine.train(work(start(), 0, CHAIN), base, () -> {});
      engine.install(base);

      Outcome.Evaluated again =
          engine.evaluate(new Work.Evaluate(List.of(STAR, CHAIN), 1), 9, () -> {});

      assertThat(first.reports().get(0).reward())
          .isEqualTo(80 / first.numbers("perplexity").get(0));
      assertThat(again.numbers("perplexity").get(1)).isEqualTo(first.numbers("perplexity").get(0));
      assertThat(again.weightsVersion()).isEqualTo(9);
      assertThat(again.numbers("perplexity").get(0))
          .isNotEqualTo(first.numbers("perplexity").get(0));
    }
  }

  @Test
  void whole_validation_minibatches_are_taken_in_turn() {
    try (WorkerEngine engine = engine()) {
      engine.install(initial(CHAIN));

      // 7 positions give two minibatches of 3, with one position left over
      assertThat(evaluate(engine, 0).tokens()).isEqualTo(4 * 3);
      assertThat(evaluate(engine, 1).tokens()).isEqualTo(4 * 3);
      assertThat(evaluate(engine, 2)).isEqualTo(evaluate(engine, 0));
      assertThat(evaluate(engine, 3_000_000_001L)).isEqualTo(evaluate(engine, 1));
      assertThat(evaluate(engine, 1).numbers("perplexity"))
          .isNotEqualTo(evaluate(engine, 0).numbers("perplexity"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_score_is_that_of_the_whole_split_in_one_piece(CellOutput output) {
    List<BlockValue> weights = initial(CHAIN, STAR);
    Streams streams = CORPUS.streams(Split.VALID, 3);
    try (WorkerEngine engine = engine(settings(output, 3));
        SharedModel model = new SharedModel(MODEL, SessionSettings.singleThreaded(), RANDOM)) {
      engine.install(weights);
      weights.forEach(block -> model.write(block.name(), block.values()));

      Outcome.Evaluated score = engine.score(new Work.Score(List.of(CHAIN, STAR)), 8, () -> {});

      assertThat(score.tokens()).isEqualTo(3 * 10);
      assertThat(score.weightsVersion()).isEqualTo(8);
      for (int cell = 0; cell < 2; cell++) {
        MinibatchScore whole =
            model.evaluate(
                new RecurrentCell(List.of(CHAIN, STAR).get(cell), output),
                streams.at(0, streams.length()),
                new float[3 * HIDDEN]);
        assertThat(score.numbers("perplexity").get(cell))
            .isCloseTo(Math.exp(whole.totalLoss() / 30), within(1e-4));
      }
    }
  }

  @Test
  void weights_that_are_no_numbers_give_a_perplexity_that_is_none() {
    try (WorkerEngine engine = engine()) {
      engine.install(withNaN(initial(CHAIN), CellBlocks.SOFTMAX_BIAS));

      assertThat(evaluate(engine, 0).reports())
          .containsExactly(Objective.PERPLEXITY.report(Double.NaN, 0));
    }
  }

  @Test
  void progress_counts_the_tokens_of_all_work() {
    List<BlockValue> base = initial(CHAIN);
    try (WorkerEngine engine = engine()) {
      engine.install(base);

      engine.train(work(start(), 0, CHAIN, CHAIN), base, () -> {});
      assertThat(progress).hasValue(2 * BATCH * STEPS);
      engine.evaluate(new Work.Evaluate(List.of(CHAIN, CHAIN), 0), 0, () -> {});
      assertThat(progress).hasValue(12 + 2 * 12);
      engine.score(new Work.Score(List.of(CHAIN)), 0, () -> {});
      assertThat(progress).hasValue(12 + 24 + 30);
    }
  }

  @Test
  void a_split_is_scored_in_streams_that_may_be_shorter_than_a_minibatch() {
    try (WorkerEngine engine = engine(settings(CellOutput.LEAVES, 12))) {
      engine.install(initial(CHAIN));

      // 33 tokens are split into 12 streams, so each stream has just one token and its target
      assertThat(engine.score(new Work.Score(List.of(CHAIN)), 0, () -> {}).tokens()).isEqualTo(12);
    }
  }

  @Test
  void a_cell_is_trained_from_scratch_without_the_shared_weights() {
    Work.TrainModel work = Work.TrainModel.retraining(List.of(CHAIN));
    AtomicInteger nearlyDone = new AtomicInteger();
    Part sameWord = new Part("same word", new int[40]);
    Corpus easy = new Corpus("easy", CORPUS.vocabulary(), sameWord, sameWord, sameWord);
    try (WorkerEngine engine =
        new WorkerEngine(
            SETTINGS,
            easy,
            new SharedModel(MODEL, SessionSettings.singleThreaded(), RANDOM),
            progress,
            leases(easy),
            Optional.empty())) {
      Outcome.Evaluated before = engine.trainModel(work, nearlyDone::incrementAndGet);
      engine.install(initial(CHAIN));
      Outcome.Evaluated after = engine.trainModel(work, () -> {});

      assertThat(after).isEqualTo(before);
      assertThat(before.numbers("perplexity").get(0)).isBetween(1.0, (double) VOCABULARY);
      assertThat(nearlyDone).hasValue(1);
      // the progress count also includes the validation tokens
      assertThat(progress.get()).isGreaterThan(2 * before.tokens());
    }
  }

  @Test
  void a_training_from_scratch_that_diverges_has_an_infinite_perplexity() {
    scratchRate = 1e6f;
    try (WorkerEngine engine = engine()) {
      Outcome.Evaluated outcome =
          engine.trainModel(Work.TrainModel.retraining(List.of(CHAIN)), () -> {});

      assertThat(outcome.numbers("perplexity")).containsExactly(Double.POSITIVE_INFINITY);
    }
  }

  @Test
  void a_training_from_scratch_can_be_interrupted() {
    try (WorkerEngine engine = engine()) {
      Thread.currentThread().interrupt();

      assertThatThrownBy(
              () -> engine.trainModel(Work.TrainModel.retraining(List.of(CHAIN)), () -> {}))
          .isInstanceOf(CancellationException.class);
    } finally {
      Thread.interrupted(); // clears the interrupt flag for later tests
    }
  }

  @Test
  void each_stage_reports_the_time_of_a_cell_if_it_counts() {
    TimeCost cost =
        new TimeCost(
            new TimeGoal(true, 100, true), new TokenTimes(20, List.of(0.0, -10.0), 0, 0, 0));
    String time = TimeGoal.TIME.name();
    try (WorkerEngine engine =
        new WorkerEngine(
            SETTINGS,
            CORPUS,
            new SharedModel(MODEL, SessionSettings.singleThreaded(), RANDOM),
            progress,
            leases(CORPUS),
            Optional.of(cost))) {
      engine.install(initial(CHAIN, STAR));

      Report step = evaluate(engine, 0).reports().get(0);
      assertThat(step.reward()).isCloseTo(40 / step.number("perplexity"), within(1e-9));
      assertThat(engine.score(new Work.Score(List.of(CHAIN, STAR)), 0, () -> {}).numbers(time))
          .containsExactly(20.0, 10.0);
      assertThat(
              engine.trainModel(Work.TrainModel.retraining(List.of(CHAIN)), () -> {}).numbers(time))
          .containsExactly(20.0);
    }
  }

  private static EngineSettings settings(CellOutput output, int scoringStreams) {

    return new EngineSettings(
        MODEL,
        new Cells(MODEL.shape().nodes(), MODEL.shape().nodeForm(), output),
        4,
        new EngineSettings.Scoring(scoringStreams, Integer.MAX_VALUE),
        false,
        new EngineSettings.Reward(80, PartsCost.FREE),
        false);
  }

  private LeaseRunner leases(Corpus corpus) {
    return new LeaseRunner(
        SmallRecipes.retraining(
            new Cells(MODEL.shape().nodes(), MODEL.shape().nodeForm(), CellOutput.LEAVES),
            new TrainingSettings(
                new TrainingSettings.Sizes(HIDDEN, HIDDEN, BATCH, STEPS),
                new Regularization(new Dropouts(0, 0, 0, 0, 0), Penalties.NONE, 25, 0.25f),
                new TrainingSettings.Descent(scratchRate, new SgdMethod(0.1f)),
                new TrainingSettings.Limits(2, 0, Optional.empty()),
                2,
                11),
            List.of()),
        new Trainings(new FinalsPlan.Limits(1, 0, 1, 1), 2, hash -> new Identity(hash, Map.of())),
        corpus,
        new Workload.Seat(
            SessionSettings.singleThreaded(), progress, Path.of("unused"), Optional.empty()),
        SmallRecipes.withoutSharedWeights(),
        () -> 0);
  }

  private WorkerEngine engine() {
    return engine(SETTINGS);
  }

  private WorkerEngine engine(EngineSettings settings) {
    return engine(settings, Device.CPU);
  }

  private WorkerEngine engine(EngineSettings settings, Device device) {
    return new WorkerEngine(
        settings,
        CORPUS,
        new SharedModel(settings.model(), Drawn.uncompiled(device), RANDOM),
        progress,
        leases(CORPUS),
        Optional.empty());
  }

  private static Outcome.Evaluated evaluate(WorkerEngine engine, long minibatch) {
    return engine.evaluate(new Work.Evaluate(List.of(CHAIN), minibatch), 8, () -> {});
  }

  private static StreamCursor start() {
    return new StreamCursor(0, 0, new float[0]);
  }

  private static Work.TrainShared work(StreamCursor cursor, long firstStep, Architecture... cells) {
    return new Work.TrainShared(List.of(cells), cursor, 2f, firstStep);
  }

  private static List<BlockValue> initial(Architecture... cells) {
    InitialWeights initial = new InitialWeights(RANDOM, 0.5f);
    Map<BlockName, BlockSize> sizes = SHAPE.blocks();
    Map<BlockName, BlockValue> values = new LinkedHashMap<>();
    sizes.forEach(
        (name, size) -> values.put(name, new BlockValue(name, 0, initial.of(SHAPE, name))));
    values
        .keySet()
        .retainAll(
            SHAPE.touchedBy(
                Stream.of(cells).map(cell -> RecurrentCell.of(cell.decisions())).toList()));
    return List.copyOf(values.values());
  }

  private static List<BlockValue> withNaN(List<BlockValue> blocks, BlockName spoilt) {
    return blocks.stream()
        .map(
            block -> {
              float[] values = block.values().clone();
              if (block.name().equals(spoilt)) {
                values[0] = Float.NaN;
              }
              return new BlockValue(block.name(), block.version(), values);
            })
        .toList();
  }

  private static List<BlockValue> stored(List<BlockValue> base, List<BlockDelta> deltas) {
    return IntStream.range(0, base.size())
        .mapToObj(
            i ->
                new BlockValue(
                    base.get(i).name(),
                    base.get(i).version() + 1,
                    deltas.get(i).addedTo(base.get(i).values(), 1f)))
        .toList();
  }

  private static Corpus corpus(int trainTokens, int validTokens) {
    Vocabulary words =
        new Vocabulary(IntStream.range(0, VOCABULARY).mapToObj(i -> "w" + i).toList());
    return new Corpus(
        "random",
        words,
        new Part("train.txt", tokens(1, trainTokens)),
        new Part("valid.txt", tokens(2, validTokens)),
        new Part("test.txt", tokens(3, 10)));
  }

  private static int[] tokens(long counter, int count) {
    RandomGenerator draws = RANDOM.at(Purpose.BUFFER_SAMPLE, counter);
    return IntStream.generate(() -> draws.nextInt(VOCABULARY)).limit(count).toArray();
  }
}
