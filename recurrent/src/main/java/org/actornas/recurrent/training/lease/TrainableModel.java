package org.actornas.recurrent.training.lease;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.engine.WorkerEngine;
import org.actornas.recurrent.export.BestCellFolder;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.PartKind;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.recipe.ModelNumbers;
import org.actornas.recurrent.recipe.Recipe;
import org.actornas.recurrent.recipe.StepCost;
import org.actornas.recurrent.training.TrainedCell;
import org.actornas.recurrent.training.Trainer;
import org.actornas.recurrent.training.TrainingCheckpoints;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.CellModel;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.recurrent.training.model.LstmSize;
import org.actornas.recurrent.training.model.OneStageModel;
import org.actornas.recurrent.training.model.OpenModels;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ResumableTraining;
import org.actornas.worker.engine.Trainable;
import org.actornas.worker.engine.Workload;

/** A cell or the LSTM, for one lease of the finals or of the retraining. */
public final class TrainableModel implements Trainable {

  private static final int TIMINGS = 10;

  /** A retraining lets the worker request its next task after this share of its last epoch. */
  private static final double NEARLY_DONE = 0.95;

  /** The usual work of a whole search with a yardstick, as a multiple of its winner's training. */
  private static final double WITH_SEARCH = 1.27;

  /**
   * Does the leases of one worker.
   *
   * @param shared the shared weights, if the winner keeps them
   */
  public record Bench(
      Recipe recipe,
      Trainings trainings,
      Corpus corpus,
      Workload.Seat seat,
      Optional<OneStageModel> shared,
      LongSupplier nanoTime,
      OpenModels open)
      implements WorkerEngine.ModelLeases {
    /** Keeps the winner and the yardstick open, where that saves much time. */
    public Bench(
        Recipe recipe,
        Trainings trainings,
        Corpus corpus,
        Workload.Seat seat,
        Optional<OneStageModel> shared,
        LongSupplier nanoTime) {
      this(
          recipe,
          trainings,
          corpus,
          seat,
          shared,
          nanoTime,
          new OpenModels(shared.isPresent() || seat.session().device().isGpu() ? 2 : 0));
    }

    @Override
    public void close() {
      open.close();
    }

    @Override
    public Outcome.Evaluated run(Work.TrainModel leased, Engine.Listener listener) {
      TrainingSettings.Sizes sizes = recipe.training().sizes();
      long epoch = corpus.streams(Split.TRAIN, sizes.batch()).minibatchCount(sizes.steps());
      Work.TrainModel work = leased.withRetrainingLength(trainings.retrainingEpochs() * epoch);
      // A node without shared storage may have no folder for the run.
      Path workspace =
          seat.copier().isPresent()
              ? Path.of(System.getProperty("java.io.tmpdir"))
              : RunFile.copies(seat.run());
      TrainableModel model = new TrainableModel(this, work, listener);
      try (model.trainer) {
        Report report =
            new ResumableTraining(seat.shelf(), workspace, model.progress::validating)
                .run(work, model);
        long alone = model.work.until() - model.work.from();
        long steps = work.team().map(team -> team.workers() * team.steps(alone)).orElse(alone);
        return new Outcome.Evaluated(List.of(report), steps * sizes.tokens(), 0);
      }
    }
  }

  private final Bench bench;
  private final Work.TrainModel work;
  private final TrainingSettings settings;
  private final Identity identity;
  private final Engine.Listener worker;
  private final TrainingListener progress;
  private final Trainer trainer;

  /** Whether an LSTM is trained in place of the architecture, which only gives its size. */
  private final boolean standsIn;

  private TrainableModel(Bench bench, Work.TrainModel leased, Engine.Listener listener) {
    this.bench = bench;
    this.worker = listener;
    this.progress = new Meter();
    this.settings =
        bench
            .recipe
            .training()
            .with(Report.of(0, leased.settings()).numbersByName())
            .slowed(leased.rateFactor())
            .within(TrainingSettings.Limits.NONE);
    RecurrentCell cell = bench.recipe.cells().cell(leased.architectures().get(0));
    NodeForm nodeForm = bench.recipe.cells().nodeForm();
    this.identity =
        TrainingCheckpoints.identity(
            bench.trainings.identity().apply(bench.corpus.hash()), cell, nodeForm);
    CellShape shape = settings.shape(cell, nodeForm, bench.corpus);
    this.standsIn = leased.yardstick() && !cell.equals(RecurrentCell.lstm(Parts.NONE));
    CellShape own = standsIn ? bench.recipe.lstmBeside(shape) : shape;
    this.work = hasSameTime(leased) ? leased.stretched(stretch(shape, own)) : leased;
    this.trainer =
        new Trainer(
            settings,
            own,
            work.isRetraining() ? settings.method().cooling(work::cooling) : work::cooling,
            bench.corpus,
            bench.seat.session(),
            bench.nanoTime,
            bench.open);
  }

  private boolean hasSameTime(Work.TrainModel leased) {
    return leased.yardstick() && bench.recipe.lstm() == LstmSize.SAME_TIME;
  }

  /**
   * The LSTM's minibatches for each of the winner's. They are cheaper, and also make up for the
   * search.
   */
  private double stretch(CellShape winner, CellShape lstm) {
    StepCost cost = bench.recipe.stepCost();
    return Math.max(1, cost.of(winner, settings.sizes()) / cost.of(lstm, settings.sizes()))
        * WITH_SEARCH;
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
    boolean isVariant = !work.settings().isEmpty();
    if (isVariant && !work.yardstick() && !settings.sizing().allows(trainer.shape())) {
      return Report.failed("The cell has more weights than nas.from-scratch.parameters allows.");
    }
    if (bench.shared.isPresent() && !work.isRetraining()) {
      trainer.spareValidations();
      if (!work.yardstick() && trainer.progress().steps().taken() == 0) {
        trainer.inherit(bench.shared.get().weightsOf(trainer.shape()));
      }
    }
    if (work.team().isPresent()) {
      trainer.join(work, worker);
    }
    TrainingLease lease =
        new TrainingLease(work, trainer, settings, progress, bench.corpus.vocabulary().size());
    if (work.assists()) {
      return Objective.PERPLEXITY.report(lease.trainUntil(work.until()).trainPerplexity(), 0);
    }
    return work.isRetraining()
        ? Objective.PERPLEXITY.report(retrain(lease), 0)
        : FinalistRanking.of(work).compete(lease);
  }

  @Override
  public boolean hasDiverged(Report trained) {
    return !Double.isFinite(Objective.PERPLEXITY.of(trained));
  }

  /** Returns the best validation perplexity; infinity if guessing is better. */
  private double retrain(TrainingLease lease) {
    double best = lease.trainUntil(work.until()).best().perplexity();
    return best > lease.vocabulary() ? Double.POSITIVE_INFINITY : best;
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
    numbers.put(ModelNumbers.TEST, trained.scores().test().perplexity());
    trained
        .scores()
        .bits()
        .ifPresent(
            bits -> {
              numbers.put(ModelNumbers.VALID_BITS, bits.valid());
              numbers.put(ModelNumbers.TEST_BITS, bits.test());
              numbers.put(ModelNumbers.GZIP_BITS, bits.gzip());
            });
    numbers.put(ModelNumbers.PARAMETERS, trained.shape().parameters());

    numbers.put(ModelNumbers.LEARNING_RATE, settings.descent().learningRate());
    if (hasSameTime(work)) {
      numbers.put(ModelNumbers.MINIBATCHES, work.total());
    }
    if (trained.shape().sizes().parts().size(PartKind.LOOKUP) > 0) {
      numbers.put(ModelNumbers.LOOKUP_TOKENS, bench.corpus.tokens(Split.TRAIN).length);
    }
    if (!standsIn && bench.recipe.lstm() != LstmSize.NONE) {
      addTimes(trained.shape(), numbers);
    }
    BestCellFolder.write(
        (standsIn ? RunFile.YARDSTICK : RunFile.BEST).in(state), trained, bench.corpus);
    return Report.of(0, Report.NamedNumber.all(numbers));
  }

  /** Lets the cell and the LSTM score a minibatch in turns, and takes the shortest time of each. */
  private void addTimes(CellShape shape, Map<String, Number> numbers) {
    TrainingSettings.Sizes sizes = settings.sizes();
    Minibatch text = bench.corpus.streams(Split.TRAIN, sizes.batch()).at(0, sizes.steps());
    try (CellModel cell = model(shape);
        CellModel lstm = model(bench.recipe.lstmBeside(shape))) {
      for (CellModel model : List.of(cell, lstm)) { // the weights do not affect the time
        model.write(
            CellModel.Weights.CURRENT,
            settings
                .method()
                .initialWeights(model.shape(), new CounterRandom(0), bench.corpus::logFrequencies));
      }
      double ofCell = Double.POSITIVE_INFINITY;
      double ofLstm = Double.POSITIVE_INFINITY;
      for (int i = 0; i < TIMINGS; i++) {
        ofCell = Math.min(ofCell, secondsPerToken(cell, text));
        ofLstm = Math.min(ofLstm, secondsPerToken(lstm, text));
      }
      numbers.put(ModelNumbers.SECONDS_PER_TOKEN, ofCell);
      numbers.put(ModelNumbers.LSTM_SECONDS_PER_TOKEN, ofLstm);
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
      boolean isLast = work.isRetraining() && epoch == bench.trainings.retrainingEpochs();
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
