package org.actornas.languagemodel.training;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.OpenModels;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.actornas.worker.engine.Engine;
import org.jspecify.annotations.Nullable;

/**
 * Trains one model, from random weights or from those that it {@linkplain #inherit inherits}. Each
 * epoch ends with a validation. At the end, {@link #finish} scores the best weights once on the
 * test split.
 *
 * <p>Close the trainer to free its native memory. This class is not thread-safe. Training is
 * bit-for-bit reproducible, given the same settings, cell, corpus and thread count. Stopping and
 * resuming does not change the result.
 */
public final class Trainer implements AutoCloseable {

  private static final double NANOS = 1e9;

  /**
   * A split of up to this many tokens is scored quickly, and belongs to a text that is soon
   * overfitted.
   */
  private static final int SHORT_SPLIT = 20_000;

  /** A model that copies must learn to begin with an empty window, as it does on any new text. */
  private static final int FORGETTING = 1 << 14;

  /**
   * The moving average takes in every so many steps, and gives the latest at least one part in so
   * many.
   */
  private static final int TRAILING_PERIOD = 10;

  private static final int TRAILING_PARTS = 6;

  private final TrainingSettings settings;
  private final LongToDoubleFunction cooling;
  private final Corpus corpus;
  private final Streams training;
  private final Streams validation;
  private final LongSupplier nanoTime;
  private final CellModel model;
  private final OpenModels open;
  private final OpenModels.Kind kind;

  private EndReason ended = EndReason.STOPPED;
  private TrainingProgress progress;
  private long previewed; // the steps in the average for a preview
  private long trailed = -1; // the steps since a moving average began
  private boolean savesPreview;
  private @Nullable SplitScore testScore;
  private @Nullable JointSteps joint;
  private boolean sparesValidations;
  private @Nullable WeightSet best;
  private SplitScore bestScore = new SplitScore(Double.POSITIVE_INFINITY, 1, 0);

  /**
   * Builds the model and draws its initial weights.
   *
   * @param nanoTime a clock such as {@code System::nanoTime}, for the reports
   * @throws org.actornas.text.corpus.CorpusException if a split is too short
   */
  public Trainer(
      TrainingSettings settings,
      RecurrentCell cell,
      NodeForm nodeForm,
      Corpus corpus,
      SessionSettings session,
      LongSupplier nanoTime) {
    this(
        settings,
        settings.shape(cell, nodeForm, corpus),
        cooling(settings, corpus),
        corpus,
        session,
        nanoTime);
  }

  /** A rate that falls does so in a straight line, to 0 at the end of the last epoch. */
  private static LongToDoubleFunction cooling(TrainingSettings settings, Corpus corpus) {
    TrainingSettings.Sizes sizes = settings.sizes();
    double total =
        (double) settings.limits().maxEpochs()
            * Streams.minibatchCount(
                corpus.tokens(Split.TRAIN).length, sizes.batch(), sizes.steps());
    return settings.method().cooling(step -> 1 - step / total);
  }

  /**
   * Builds a model of any shape.
   *
   * @param cooling a factor of the learning rate for each step, from 0
   */
  public Trainer(
      TrainingSettings settings,
      CellShape shape,
      LongToDoubleFunction cooling,
      Corpus corpus,
      SessionSettings session,
      LongSupplier nanoTime) {
    this(settings, shape, cooling, corpus, session, nanoTime, new OpenModels(0), false);
    try {
      initialize();
    } catch (RuntimeException | Error e) {
      model.close();
      throw e;
    }
  }

  /**
   * Borrows the model if it is open already, and gives it back at {@link #close}. It has no weights
   * until {@link #initialize}, {@link #resume} or {@link #takeOver}.
   *
   * @param isBrief see {@link CellModel}
   */
  public Trainer(
      TrainingSettings settings,
      CellShape shape,
      LongToDoubleFunction cooling,
      Corpus corpus,
      SessionSettings session,
      LongSupplier nanoTime,
      OpenModels open,
      boolean isBrief) {
    this.open = open;
    this.kind =
        new OpenModels.Kind(
            shape, settings.regularization(), settings.method(), isBrief && session.compiles());
    this.settings = settings;
    this.cooling = cooling;
    this.corpus = corpus;
    this.nanoTime = nanoTime;
    settings.requireText(corpus);
    this.training = corpus.streams(Split.TRAIN, settings.sizes().batch()).forgetting(FORGETTING);
    this.validation = corpus.streams(Split.VALID, settings.testStreams());

    CounterRandom random = new CounterRandom(settings.seed());
    this.progress = TrainingProgress.start(settings.descent());
    this.model =
        open.take(
            kind,
            () ->
                new CellModel(
                    shape,
                    settings.sizes().batch(),
                    settings.regularization(),
                    settings.method(),
                    session,
                    random,
                    kind.isBrief()));
  }

  /** Draws the initial weights. */
  public void initialize() {
    model.initialize(new CounterRandom(settings.seed()), corpus::logFrequencies);
  }

  /**
   * Goes on where a closed trainer has ended. Returns false unless this one has borrowed the same
   * model, which nobody may have used since.
   */
  public boolean takeOver(Trainer earlier) {
    if (!model.equals(earlier.model)) {
      return false;
    }
    progress = earlier.progress;
    best = earlier.best;
    bestScore = earlier.bestScore;
    return true;
  }

  /** Trainers of one kind borrow the same model. */
  public OpenModels.Kind kind() {
    return kind;
  }

  public TrainingProgress progress() {
    return progress;
  }

  public CellShape shape() {
    return model.shape();
  }

  /** The model, to score with. A closed trainer's model lives only while its lender keeps it. */
  public CellModel model() {
    return model;
  }

  /** Begins with trained weights in place of the initial ones. */
  public void inherit(WeightSet weights) {
    model.write(CellModel.Weights.CURRENT, weights);
  }

  /**
   * Saves time for a model that has no rival. Its previews are short, a team of n workers validates
   * a long split only every n-th epoch, and only a residual cell is tested for {@linkplain
   * #runsAway running away}.
   */
  public void spareValidations() {
    sparesValidations = true;
  }

  /** Resumes from a checkpoint of the same training run. */
  public void resume(Checkpoint checkpoint) {
    model.write(CellModel.Weights.CURRENT, checkpoint.weights());
    model.write(
        CellModel.Weights.AVERAGED,
        checkpoint.averages() == null ? checkpoint.weights() : checkpoint.averages());
    model.writeMoments(checkpoint.moments());
    progress = checkpoint.progress();
    model.state().begin(checkpoint.carry());
    best = checkpoint.best();
    bestScore = checkpoint.bestScore();
  }

  /** Lets all further steps be this worker's part in a work that several share. */
  public void join(Work.TrainModel work, Engine.Listener worker) {
    joint =
        new JointSteps(
            work, model, progress.steps().taken(), settings.method().teamMomentum(), worker);
    if (work.assists()) { // the saved state belongs to another place in the text
      model.state().forget();
    }
  }

  /** Whether any teammates have the same weights now. */
  public boolean isInStepWithTeam() {
    return joint == null || joint.hasMet();
  }

  public Checkpoint checkpoint() {
    return new Checkpoint(
        progress,
        model.state().carry(),
        bestScore,
        model.read(CellModel.Weights.CURRENT),
        progress.averaging() || savesPreview ? model.read(CellModel.Weights.AVERAGED) : null,
        best,
        model.moments());
  }

  /**
   * Trains until a limit is reached or a stop is requested. Call this method again to continue.
   *
   * @param stopRequested polled before each step
   */
  public EndReason train(TrainingListener listener, BooleanSupplier stopRequested) {
    double before = progress.secondsSpent();
    long started = nanoTime.getAsLong();
    DoubleSupplier spent = () -> before + (nanoTime.getAsLong() - started) / NANOS;
    boolean goesOn = true;
    while (goesOn && !hasEnded()) {
      goesOn = trainEpoch(listener, stopRequested, spent);
    }
    ended = progress.reached(settings.limits()).orElse(EndReason.STOPPED);
    return ended;
  }

  /** Whether the training has reached one of the limits in its settings. */
  public boolean hasEnded() {
    return progress.reached(settings.limits()).isPresent();
  }

  /**
   * Trains for the rest of the epoch, and then validates the weights. If a stop is requested,
   * returns false before the validation.
   */
  private boolean trainEpoch(
      TrainingListener listener, BooleanSupplier stopRequested, DoubleSupplier spent) {
    long started = nanoTime.getAsLong();
    long tokens = 0;
    while (progress.pass().position() < training.length()) {
      if (stopRequested.getAsBoolean()) {
        progress = progress.spent(spent.getAsDouble());
        return false;
      }

      tokens += trainStep(listener);
      listener.step(progress.epoch(), (double) progress.pass().position() / training.length());
    }
    double seconds = (nanoTime.getAsLong() - started) / NANOS;
    endEpoch(listener, seconds <= 0 ? 0 : tokens / seconds, spent);
    return true;
  }

  /** Trains on one minibatch and returns the number of its tokens. */
  private int trainStep(TrainingListener listener) {
    int position = progress.pass().position();
    int steps = settings.sizes().steps();
    long taken = progress.steps().taken();
    long updates = updates(taken);
    Minibatch minibatch = minibatch(position, taken);
    int positions = joint == null ? minibatch.steps() : joint.positions(steps);
    if (position + positions < training.length()) {
      model.announce(
          () -> minibatch(position + positions, joint == null ? taken + 1 : joint.afterStep()));
    }
    double warming = settings.method().warming(updates);
    float rate = progress.learningRate() * (float) (warming * cooling.applyAsDouble(taken));
    TrainingStep step =
        joint == null
            ? model.train(minibatch, rate, updates)
            : joint.train(minibatch, rate, updates);
    progress = progress.step(positions, minibatch.targets().length, step.loss(), step.applied());
    if (joint != null) {
      progress = progress.countedAs(joint.stepped(), step.applied());
    }
    listener.learned(step.loss(), joint == null ? rate : joint.rate(rate));
    if (!step.applied()) {
      return minibatch.targets().length;
    }
    if (progress.averaging()) {
      model.average(progress.steps().averaged());
    } else if (previewed > 0) {
      model.average(++previewed);
    } else if (trailed >= 0 && trailed++ % TRAILING_PERIOD == 0) {
      model.average(Math.min(TRAILING_PARTS, 1 + trailed / TRAILING_PERIOD));
    }
    return minibatch.targets().length;
  }

  private long updates(long taken) {
    return joint == null ? taken : joint.updates(taken);
  }

  private Minibatch minibatch(int position, long taken) {
    int steps = settings.sizes().steps();
    Minibatch whole =
        joint == null ? training.at(position, steps) : joint.minibatch(training, position, steps);
    return whole.droppingWindows(settings.regularization().windowDropout(), updates(taken));
  }

  /** Validates the weights, and keeps them if they are the best so far. */
  private SplitScore validate(TrainingListener listener) {
    CellModel.Weights scored =
        progress.averaging() ? CellModel.Weights.AVERAGED : CellModel.Weights.CURRENT;
    SplitScore score = score(scored, validation, listener);
    if (score.perplexity() < bestScore.perplexity()) {
      best = model.read(scored);
      bestScore = score;
    }
    return score;
  }

  private SplitScore score(CellModel.Weights weights, Streams split, TrainingListener listener) {
    Function<Streams, SplitScore> alone =
        streams -> SplitScore.of(model, weights, streams, listener::validating);
    return joint != null && sharesTests() ? joint.score(split, alone) : alone.apply(split);
  }

  /**
   * Whether the workers of a team divide each split among them. All must then {@link #conclude}.
   */
  public boolean sharesTests() {
    return sparesInTeam() && !progress.averaging();
  }

  private boolean sparesInTeam() {
    return sparesValidations && joint != null && validation.targets() > SHORT_SPLIT;
  }

  /**
   * Keeps a cheap moving average, for a {@link #preview} that comes without a {@link
   * #beginPreview}.
   */
  public void beginMovingAverage() {
    trailed = 0;
  }

  /** Begins to average the weights for a {@link #preview}. The training does not change. */
  public void beginPreview() {
    if (!progress.averaging()) {
      model.write(CellModel.Weights.AVERAGED, model.read(CellModel.Weights.CURRENT));
      previewed = 1;
    }
  }

  /**
   * Tries the mean of the weights since {@link #beginPreview}. Unless the training has concluded,
   * the next checkpoint has that mean.
   */
  public Preview preview(TrainingListener listener) {
    previewed = 0;
    savesPreview = ended == EndReason.STOPPED;
    int streams = Math.max(1, Math.min(settings.sizes().batch(), validation.targets() / 200));
    return Preview.of(
        model,
        corpus.streams(Split.VALID, streams),
        sparesValidations ? Preview.TO_SHOW : Preview.TO_RANK,
        model.state().carry(),
        nanoTime,
        listener::validating);
  }

  /** Ends the training of a finalist. Validates the weights if an epoch is under way. */
  public void conclude(TrainingListener listener) {
    ended = progress.reached(settings.limits()).orElse(EndReason.FINALS_BUDGET);
    if (progress.pass().position() > 0 || skipsValidation(progress.epochsDone())) {
      progress = progress.validated(validate(listener).perplexity());
    }
    if (sharesTests() && best != null) {
      testScore = test(listener);
    }
  }

  private boolean skipsValidation(int epoch) {
    return joint != null && sparesInTeam() && epoch % joint.parts() != 0;
  }

  private void endEpoch(TrainingListener listener, double tokensPerSecond, DoubleSupplier spent) {
    if (skipsValidation(progress.epoch())) {
      progress = progress.nextPass().spent(spent.getAsDouble());
      model.state().forget();
      return;
    }
    if (joint != null) { // all must validate the same weights, which decide the learning rate
      joint.meet();
    }
    SplitScore score = validate(listener);
    TrainingProgress before = progress;
    progress = before.endEpoch(score.perplexity(), settings.descent());
    if (progress.averaging() && !before.averaging()) {
      // the average starts with these weights
      model.write(CellModel.Weights.AVERAGED, model.read(CellModel.Weights.CURRENT));
    }
    model.state().forget();
    progress = progress.spent(spent.getAsDouble());
    listener.epoch(
        new TrainingListener.Epoch(
            before.epoch(),
            new TrainingListener.Perplexities(
                before.trainPerplexity(), score.perplexity(), bestScore.perplexity()),
            before.learningRate()
                * (float)
                    cooling.applyAsDouble(
                        (long) before.epochsDone()
                            * training.minibatchCount(settings.sizes().steps())),
            tokensPerSecond,
            before.averaging(),
            progress.secondsSpent()));
  }

  /**
   * Scores the best weights on the test split. Call it once, at the end.
   *
   * @throws IllegalStateException if no epoch has given a finite validation perplexity yet
   */
  public TrainedCell finish() {
    return finish(TrainingListener.NONE);
  }

  /** Like {@link #finish()}, and tells a listener about each minibatch. */
  public TrainedCell finish(TrainingListener listener) {
    if (best == null) {
      throw new IllegalStateException(
          "no epoch of the training has given a finite validation perplexity: %d are done, %d steps were dropped. %s"
              .formatted(
                  progress.epochsDone(),
                  progress.steps().dropped(),
                  Remedy.DIVERGED_TRAINING.sentence()));
    }
    SplitScore test = testScore == null ? test(listener) : testScore;
    return new TrainedCell(
        model.shape(),
        best,
        settings.regularization().maxHiddenNorm(),
        new TrainedCell.Scores(
            bestScore,
            test,
            settings.testStreams(),
            corpus.unigramPerplexity(Split.VALID),
            corpus.unknownWords(),
            BitsPerByte.of(corpus, settings.testStreams(), bestScore, test),
            corpus.repetition()),
        settings.seed(),
        new TrainedCell.Course(
            progress.pass().position() > 0 ? progress.epoch() : progress.epochsDone(),
            ended,
            new TrainingLength(
                progress.steps().taken(),
                (double) progress.steps().taken()
                    / training.minibatchCount(settings.sizes().steps()))));
  }

  private SplitScore test(TrainingListener listener) {
    Streams split = corpus.streams(Split.TEST, settings.testStreams());
    return withBest(() -> score(CellModel.Weights.AVERAGED, split, listener));
  }

  /** Whether the best weights fail to recover from a state that the validation split leads to. */
  public boolean runsAway(TrainingListener listener) {
    return best != null
        && (!sparesValidations || shape().sizes().layerUnits() > 0)
        && withBest(() -> Runaway.occurs(model, validation, listener::validating));
  }

  /** Runs a test while the best weights stand in for the averaged ones. */
  private <T> T withBest(Supplier<T> test) {
    WeightSet averages = model.read(CellModel.Weights.AVERAGED);
    try {
      model.write(CellModel.Weights.AVERAGED, Objects.requireNonNull(best));
      return test.get();
    } finally {
      model.write(CellModel.Weights.AVERAGED, averages);
    }
  }

  @Override
  public void close() {
    open.giveBack(kind(), model);
  }
}
