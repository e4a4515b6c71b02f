package org.actornas.recurrent.training;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.zip.ZipException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.Minibatch;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.scratch.Checkpoint;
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
import org.actornas.worker.engine.Workload;
import org.slf4j.LoggerFactory;

/** Does the leases of the finals: loads a finalist, trains it further, and saves it. */
public final class FinalistTraining {

  /** The numbers that the report on a whole training has besides the validation perplexity. */
  public static final String TEST = "test_perplexity";

  public static final String PARAMETERS = "parameters";
  public static final String SECONDS_PER_TOKEN = "seconds_per_token";
  public static final String LSTM_SECONDS_PER_TOKEN = "yardstick_seconds_per_token";
  public static final String LEARNING_RATE = "learning_rate";

  /** A model may be worse than guessing in its first minibatches, and still learn. */
  private static final int GRACE = 50;

  private static final int TIMINGS = 10;

  /**
   * How all finalists and the LSTM are trained.
   *
   * @param identity gives the identity of a {@code nas train} with these settings, for the hash of
   *     a corpus
   */
  public record Recipe(
      FinalsPlan.Limits limits,
      LstmSize lstm,
      ScratchSettings settings,
      Function<String, Identity> identity) {}

  private final Recipe recipe;
  private final Cells cells;
  private final Corpus corpus;
  private final Workload.Seat seat;
  private final LongSupplier nanoTime;
  private final TrainingListener progress = new Meter();

  public FinalistTraining(
      Recipe recipe, Cells cells, Corpus corpus, Workload.Seat seat, LongSupplier nanoTime) {
    this.recipe = recipe;
    this.cells = cells;
    this.corpus = corpus;
    this.seat = seat;
    this.nanoTime = nanoTime;
  }

  /** Does the work in a folder of its own, because an expired lease may still be under way. */
  public Outcome.Evaluated run(Work.TrainFinalist work) {
    try {
      // A node without shared storage may have no folder for the run.
      Path folder =
          seat.copier().isPresent()
              ? Files.createTempDirectory(work.name() + ".")
              : Files.createTempDirectory(
                  Files.createDirectories(RunFile.copies(seat.run())), work.name() + ".");
      try {
        return run(work, folder.resolve("before"), folder.resolve("after"));
      } finally {
        Disk.deleteAll(folder);
      }
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw interrupted();
      }
      throw new UncheckedIOException("the state of a finalist can't be moved: " + e, e);
    }
  }

  private Outcome.Evaluated run(Work.TrainFinalist work, Path before, Path after)
      throws IOException {

    ScratchSettings settings =
        recipe
            .settings()
            .slowed(work.rateFactor())
            .within(new ScratchSettings.Limits(Integer.MAX_VALUE, 0, Optional.empty()));
    TrainingPlan plan =
        new TrainingPlan(
            after,
            cells.cell(work.architectures().get(0)),
            cells.nodeForm(),
            settings,
            seat.session(),
            corpus,
            recipe.identity().apply(corpus.hash()));
    CellShape shape = settings.shape(plan.cell(), plan.nodeForm(), corpus);
    try (ScratchTrainer trainer =
        new ScratchTrainer(
            settings,
            work.yardstick() ? recipe.lstm().beside(shape) : shape,
            step -> 1 - (double) step / work.total(),
            corpus,
            seat.session(),
            nanoTime)) {
      load(work, plan, before).ifPresent(trainer::resume);
      double perplexity = train(trainer, work);
      Report report = Objective.PERPLEXITY.report(perplexity, 0);
      if (Double.isFinite(perplexity)) {
        new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(after), plan.identity())
            .save(trainer.checkpoint());
        if (work.until() == work.total()) {
          report = finish(trainer, plan);
        }
        seat.shelf()
            .save(Work.TrainFinalist.state(work.name(), work.until()), after, progress::validating);
      }
      return new Outcome.Evaluated(List.of(report), (work.until() - work.from()) * minibatch(), 0);
    }
  }

  /** Returns nothing if the state is lost or damaged, so that the training is repeated. */
  private Optional<Checkpoint> load(Work.TrainFinalist work, TrainingPlan plan, Path folder)
      throws IOException {
    if (work.from() == 0) {
      return Optional.empty();
    }
    String state = Work.TrainFinalist.state(work.name(), work.from());
    try {
      seat.shelf().load(state, folder, progress::validating);
      return Optional.of(
          new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(folder), plan.identity())
              .load()
              .orElseThrow(() -> new UnfitFilesException("it is missing"))
              .value());
    } catch (ZipException | EOFException | UnfitFilesException e) {
      if (e instanceof EOFException && seat.copier().isPresent()) {
        throw e; // the connection broke
      }
      LogEvent.CHECKPOINT_DAMAGED.log(
          LoggerFactory.getLogger(FinalistTraining.class), state + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Returns the perplexity by which finalists are compared; infinity after a divergence. In the
   * first epoch it is that of the second half of the lease: the text is still new to the model, and
   * at a high learning rate the mean of many steps varies far less than a validation after one of
   * them.
   */
  private double train(ScratchTrainer trainer, Work.TrainFinalist work) {
    TrainingProgress middle = trainUntil(trainer, (work.from() + work.until()) / 2);
    TrainingProgress end = trainUntil(trainer, work.until());
    double recent = end.perplexitySince(middle);
    if (work.until() == work.total()) {
      trainer.conclude(progress);
    }
    double perplexity =
        end.epoch() > 1 || work.until() == work.total()
            ? trainer.progress().best().perplexity()
            : recent;
    double guessing = work.until() < GRACE ? Double.MAX_VALUE : corpus.vocabulary().size();
    boolean isStuck =
        2 * (end.steps().dropped() - middle.steps().dropped())
            > end.steps().taken() - middle.steps().taken();
    return perplexity < guessing && !(recent >= guessing) && !isStuck
        ? perplexity
        : Double.POSITIVE_INFINITY;
  }

  private TrainingProgress trainUntil(ScratchTrainer trainer, long minibatches) {
    Thread thread = Thread.currentThread();
    trainer.train(
        progress,
        null,
        () -> thread.isInterrupted() || trainer.progress().steps().taken() >= minibatches);
    if (thread.isInterrupted()) {
      throw interrupted();
    }
    return trainer.progress();
  }

  private static CancellationException interrupted() {
    return new CancellationException("the training was interrupted");
  }

  /** Scores the test split. A cell is also exported, and timed beside the LSTM on one device. */
  private Report finish(ScratchTrainer trainer, TrainingPlan plan) throws IOException {
    TrainedCell trained = trainer.finish(progress);
    Map<String, Number> numbers = new LinkedHashMap<>();
    numbers.put(Objective.PERPLEXITY.name(), trained.scores().valid().perplexity());
    numbers.put(TEST, trained.scores().test().perplexity());
    numbers.put(PARAMETERS, trained.shape().parameters());

    numbers.put(LEARNING_RATE, plan.settings().descent().learningRate());
    if (!trained.shape().sizes().isLstm()) {
      addTimes(trained.shape(), numbers);
      BestCellFolder.write(RunFile.BEST.in(plan.directory()), trained, corpus);
    }
    return Report.of(0, Report.NamedNumber.all(numbers));
  }

  /** Lets the cell and the LSTM score a minibatch in turns, and takes the shortest time of each. */
  private void addTimes(CellShape shape, Map<String, Number> numbers) {
    ScratchSettings.Sizes sizes = recipe.settings().sizes();
    Minibatch text = corpus.streams(Split.TRAIN, sizes.batch()).at(0, sizes.steps());
    try (CellModel cell = model(shape);
        CellModel lstm = model(recipe.lstm().beside(shape))) {
      for (CellModel model : List.of(cell, lstm)) { // the weights do not affect the time
        model.write(
            CellModel.Weights.CURRENT,
            model.shape().initialWeights(new CounterRandom(0), recipe.settings().weightsRange()));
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
    ScratchSettings settings = recipe.settings();
    return new CellModel(
        shape,
        settings.sizes().batch(),
        settings.regularization(),
        seat.session(),
        new CounterRandom(0));
  }

  private double secondsPerToken(CellModel model, Minibatch text) {
    float[] state = new float[text.batch() * model.shape().sizes().state()];
    progress.validating();
    long began = nanoTime.getAsLong();
    long tokens = model.evaluate(CellModel.Weights.CURRENT, text, state).tokens();
    return (nanoTime.getAsLong() - began) / 1e9 / tokens;
  }

  private long minibatch() {
    return recipe.settings().sizes().tokens();
  }

  /** Shows the worker that the lease advances. */
  private final class Meter implements TrainingListener {
    @Override
    public void step(int epoch, double share) {
      seat.progress().addAndGet(minibatch());
    }

    @Override
    public void validating() {
      seat.progress().incrementAndGet();
    }
  }
}
