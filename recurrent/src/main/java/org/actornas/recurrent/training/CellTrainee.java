package org.actornas.recurrent.training;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.Minibatch;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.recurrent.scratch.Preview;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.ScratchTrainer;
import org.actornas.recurrent.scratch.TrainedCell;
import org.actornas.recurrent.scratch.TrainingCheckpoints;
import org.actornas.recurrent.scratch.TrainingListener;
import org.actornas.recurrent.scratch.TrainingProgress;
import org.actornas.recurrent.scratch.export.BestCellFolder;
import org.actornas.recurrent.scratch.model.CellModel;
import org.actornas.recurrent.scratch.model.CellShape;
import org.actornas.recurrent.scratch.model.LstmSize;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ResumableTraining;
import org.actornas.worker.engine.Trainee;
import org.actornas.worker.engine.Workload;

/** A cell or the LSTM, for one lease of the finals or of the retraining. */
public final class CellTrainee implements Trainee {

  /** The numbers that the report on a whole training has besides the validation perplexity. */
  public static final String TEST = "test_perplexity";

  public static final String VALID_BITS = "valid_bits_per_byte";
  public static final String TEST_BITS = "test_bits_per_byte";
  public static final String GZIP_BITS = "gzip_bits_per_byte";
  public static final String PARAMETERS = "parameters";
  public static final String SECONDS_PER_TOKEN = "seconds_per_token";
  public static final String LSTM_SECONDS_PER_TOKEN = "yardstick_seconds_per_token";
  public static final String LEARNING_RATE = "learning_rate";

  /** The numbers of a finalist that has its own settings, besides those of each {@link Choice}. */
  public static final String HIDDEN_SIZE = "hidden_size";

  public static final String SCORING_MICROSECONDS = "scoring_microseconds";

  /** The perplexity after the first lease, which is equally long for all finalists. */
  public static final String EARLY_PERPLEXITY = "early_perplexity";

  /** A model may be worse than guessing in its first minibatches, and still learn. */
  private static final int GRACE = 50;

  private static final int TIMINGS = 10;

  /** The most steps whose weights a preview averages. */
  private static final int PREVIEWED = 150;

  /** A retraining lets the worker request its next task after this share of its last epoch. */
  private static final double NEARLY_DONE = 0.95;

  /**
   * How retrained candidates, finalists and the LSTM are trained.
   *
   * @param identity gives the identity of a {@code nas train} with these settings, for the hash of
   *     a corpus
   */
  public record Recipe(
      FinalsPlan.Limits limits,
      LstmSize lstm,
      List<Choice> choices,
      ScratchSettings settings,
      int retrainingEpochs,
      Function<String, Identity> identity) {
    /** Returns the LSTM for a cell. If there is a bound, the LSTM fills it. */
    CellShape lstmBeside(CellShape cell) {
      return fillsBound()
          ? cell.asLstm(1).filling(cell.sizes().embedding(), settings.sizes().parameters())
          : lstm.beside(cell);
    }

    boolean fillsBound() {
      return lstm == LstmSize.SAME_PARAMETERS && settings.sizes().parameters() > 0;
    }
  }

  /** Does the leases of one worker. */
  public record Bench(
      Recipe recipe, Cells cells, Corpus corpus, Workload.Seat seat, LongSupplier nanoTime) {
    public Outcome.Evaluated run(Work.TrainFromScratch leased, Engine.Listener listener) {
      ScratchSettings.Sizes sizes = recipe.settings().sizes();
      long epoch = corpus.streams(Split.TRAIN, sizes.batch()).minibatchCount(sizes.steps());
      Work.TrainFromScratch work = leased.withRetrainingLength(recipe.retrainingEpochs() * epoch);
      // A node without shared storage may have no folder for the run.
      Path workspace =
          seat.copier().isPresent()
              ? Path.of(System.getProperty("java.io.tmpdir"))
              : RunFile.copies(seat.run());
      CellTrainee model = new CellTrainee(this, work, listener);
      try (model.trainer) {
        Report report =
            new ResumableTraining(seat.shelf(), workspace, model.progress::validating)
                .run(work, model);
        long alone = work.until() - work.from();
        long steps = work.share().map(share -> share.parts() * share.steps(alone)).orElse(alone);
        return new Outcome.Evaluated(List.of(report), steps * sizes.tokens(), 0);
      }
    }
  }

  private final Bench bench;
  private final Work.TrainFromScratch work;
  private final ScratchSettings settings;
  private final Identity identity;
  private final Engine.Listener worker;
  private final TrainingListener progress;
  private final ScratchTrainer trainer;

  /** Whether an LSTM is trained in place of the architecture, which only gives its size. */
  private final boolean standsIn;

  private CellTrainee(Bench bench, Work.TrainFromScratch work, Engine.Listener listener) {
    this.bench = bench;
    this.work = work;
    this.worker = listener;
    this.progress = new Meter();
    this.settings =
        bench
            .recipe
            .settings()
            .with(Report.of(0, work.settings()).numbersByName())
            .slowed(work.rateFactor())
            .within(ScratchSettings.Limits.NONE);
    RecurrentCell cell = bench.cells.cell(work.architectures().get(0));
    NodeForm nodeForm = bench.cells.nodeForm();
    this.identity =
        TrainingPlan.identity(bench.recipe.identity().apply(bench.corpus.hash()), cell, nodeForm);
    CellShape shape = settings.shape(cell, nodeForm, bench.corpus);
    this.standsIn = work.yardstick() && !cell.equals(RecurrentCell.lstm(Parts.NONE));
    this.trainer =
        new ScratchTrainer(
            settings,
            standsIn ? bench.recipe.lstmBeside(shape) : shape,
            work.isRetraining() && settings.descent().adamW().isEmpty() ? step -> 1 : work::cooling,
            bench.corpus,
            bench.seat.session(),
            bench.nanoTime);
  }

  @Override
  public void load(Path state) throws IOException {
    trainer.resume(
        checkpoints(state)
            .load()
            .orElseThrow(() -> new NoSuchFileException(state.toString()))
            .value());
  }

  @Override
  public void save(Path state) throws IOException {
    checkpoints(state).save(trainer.checkpoint());
  }

  private TrainingCheckpoints checkpoints(Path state) {
    return new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(state), identity);
  }

  @Override
  public Report train() {
    int bound = settings.sizes().parameters();
    boolean isVariant = !work.settings().isEmpty();
    if (isVariant && bound > 0 && trainer.shape().parameters() > bound && !work.yardstick()) {
      return Report.failed("The cell has more weights than nas.from-scratch.parameters allows.");
    }
    if (work.share().isPresent()) {
      trainer.join(work, worker);
    }
    if (work.assists()) {
      return Objective.PERPLEXITY.report(trainUntil(work.until()).trainPerplexity(), 0);
    }
    if (isVariant) {
      return competeAsVariant();
    }
    return Objective.PERPLEXITY.report(work.isRetraining() ? retrain() : compete(), 0);
  }

  @Override
  public boolean hasDiverged(Report trained) {
    return !Double.isFinite(Objective.PERPLEXITY.of(trained));
  }

  /** Returns the best validation perplexity; infinity if guessing is better. */
  private double retrain() {
    double best = trainUntil(work.until()).best().perplexity();
    return best > bench.corpus.vocabulary().size() ? Double.POSITIVE_INFINITY : best;
  }

  /**
   * Returns the perplexity by which finalists are compared; infinity after a divergence. In the
   * first epoch it is that of the second half of the lease: the text is still new to the model, and
   * at a high learning rate the mean of many steps varies far less than a validation after one of
   * them.
   */
  private double compete() {
    TrainingProgress middle = trainUntil((work.from() + work.until()) / 2);
    TrainingProgress end = trainUntil(work.until());
    double recent = end.perplexitySince(middle);
    if (work.until() == work.total()) {
      trainer.conclude(progress);
    }
    double perplexity =
        end.epoch() > 1 || work.until() == work.total()
            ? trainer.progress().best().perplexity()
            : recent;
    double guessing = work.until() < GRACE ? Double.MAX_VALUE : bench.corpus.vocabulary().size();
    boolean isStuck =
        2 * (end.steps().dropped() - middle.steps().dropped())
            > end.steps().taken() - middle.steps().taken();
    return perplexity < guessing && !(recent >= guessing) && !isStuck
        ? perplexity
        : Double.POSITIVE_INFINITY;
  }

  /** Compares by a {@link Preview}, because the training loss depends on the settings. */
  private Report competeAsVariant() {
    trainUntil(Math.max(work.from(), work.until() - Math.min(PREVIEWED, work.until() / 4)));
    trainer.beginPreview();
    trainUntil(work.until());
    Preview preview = trainer.preview(progress);
    double perplexity = preview.perplexity();
    if (work.until() == work.total()) {
      trainer.conclude(progress);
      perplexity =
          trainer.runsAway(progress)
              ? Double.POSITIVE_INFINITY
              : trainer.progress().best().perplexity();
    }
    // A model that overfits a short text keeps the weights of its best epoch.
    boolean hasLearned =
        work.until() < GRACE
            || Math.min(perplexity, trainer.progress().best().perplexity())
                < bench.corpus.vocabulary().size();
    WeightsShape sizes = trainer.shape().sizes();
    Map<String, Number> numbers = new LinkedHashMap<>();
    numbers.put(Objective.PERPLEXITY.name(), hasLearned ? perplexity : Double.POSITIVE_INFINITY);
    work.settings().forEach(setting -> numbers.put(setting.name(), setting.value()));
    numbers.put(LEARNING_RATE, settings.descent().learningRate());
    numbers.put(Choice.EMBEDDING_SIZE.key(), sizes.embedding());
    numbers.put(HIDDEN_SIZE, sizes.hidden());
    numbers.put(PARAMETERS, trainer.shape().parameters());
    if (work.from() == 0) { // the first round loads the machine alike for all models
      numbers.put(SCORING_MICROSECONDS, 1e6 * preview.secondsPerToken());
      numbers.put(EARLY_PERPLEXITY, preview.perplexity());
    }
    return Report.of(0, Report.NamedNumber.all(numbers));
  }

  private TrainingProgress trainUntil(long minibatches) {
    Thread thread = Thread.currentThread();
    trainer.train(
        progress,
        null,
        () -> thread.isInterrupted() || trainer.progress().steps().taken() >= minibatches);
    if (thread.isInterrupted()) {
      throw new CancellationException("the training was interrupted");
    }
    return trainer.progress();
  }

  /**
   * Scores the test split. Exports the model. A cell is also timed beside the LSTM on one device.
   */
  @Override
  public Report export(Report validated, Path state) throws IOException {
    save(state); // nas train continues from it
    TrainedCell trained = trainer.finish(progress);
    Map<String, Number> numbers = new LinkedHashMap<>(validated.numbersByName());
    numbers.put(Objective.PERPLEXITY.name(), trained.scores().valid().perplexity());
    numbers.put(TEST, trained.scores().test().perplexity());
    trained
        .scores()
        .bits()
        .ifPresent(
            bits -> {
              numbers.put(VALID_BITS, bits.valid());
              numbers.put(TEST_BITS, bits.test());
              numbers.put(GZIP_BITS, bits.gzip());
            });
    numbers.put(PARAMETERS, trained.shape().parameters());

    numbers.put(LEARNING_RATE, settings.descent().learningRate());
    if (!standsIn) {
      addTimes(trained.shape(), numbers);
    }
    BestCellFolder.write(
        (standsIn ? RunFile.YARDSTICK : RunFile.BEST).in(state), trained, bench.corpus);
    return Report.of(0, Report.NamedNumber.all(numbers));
  }

  /** Lets the cell and the LSTM score a minibatch in turns, and takes the shortest time of each. */
  private void addTimes(CellShape shape, Map<String, Number> numbers) {
    ScratchSettings.Sizes sizes = settings.sizes();
    Minibatch text = bench.corpus.streams(Split.TRAIN, sizes.batch()).at(0, sizes.steps());
    try (CellModel cell = model(shape);
        CellModel lstm = model(bench.recipe.lstmBeside(shape))) {
      for (CellModel model : List.of(cell, lstm)) { // the weights do not affect the time
        model.write(
            CellModel.Weights.CURRENT,
            model.shape().initialWeights(new CounterRandom(0), settings.weightsRange()));
      }
      double ofCell = Double.POSITIVE_INFINITY;
      double ofLstm = Double.POSITIVE_INFINITY;
      for (int i = 0; i < TIMINGS; i++) {
        ofCell = Math.min(ofCell, secondsPerToken(cell, text));
        ofLstm = Math.min(ofLstm, secondsPerToken(lstm, text));
      }
      numbers.put(SECONDS_PER_TOKEN, ofCell);
      numbers.put(LSTM_SECONDS_PER_TOKEN, ofLstm);
    }
  }

  private CellModel model(CellShape shape) {
    return new CellModel(
        shape,
        settings.sizes().batch(),
        settings.regularization(),
        bench.seat.session(),
        new CounterRandom(0));
  }

  private double secondsPerToken(CellModel model, Minibatch text) {
    float[] state = new float[text.batch() * model.shape().sizes().state()];
    progress.validating();
    long began = bench.nanoTime.getAsLong();
    long tokens = model.evaluate(CellModel.Weights.CURRENT, text, state).tokens();
    return (bench.nanoTime.getAsLong() - began) / 1e9 / tokens;
  }

  /** Shows the worker that the lease advances. */
  private final class Meter implements TrainingListener {
    private boolean isNearlyDone;

    @Override
    public void step(int epoch, double share) {
      bench.seat.progress().addAndGet(settings.sizes().tokens());
      boolean isLast = work.isRetraining() && epoch == bench.recipe.retrainingEpochs();
      if (!isNearlyDone && isLast && share > NEARLY_DONE) {
        isNearlyDone = true;
        worker.nearlyDone();
      }
    }

    @Override
    public void validating() {
      bench.seat.progress().incrementAndGet();
    }
  }
}
