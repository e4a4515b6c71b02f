package org.actornas.languagemodel.training.lease;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingProgress;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.StepMeter;
import org.actornas.worker.engine.Trainable;
import org.slf4j.LoggerFactory;

/** A language model, for one lease of the final stage or of the retraining. */
final class TrainableModel implements Trainable, AutoCloseable {

  /** A retraining lets the worker request its next task after this share of its last epoch. */
  private static final double NEARLY_DONE = 0.95;

  /** The most minibatches that do not repay the time to compile a program for one cell. */
  private static final int BRIEF = 5000;

  private final LeaseRunner runner;
  private final Work.TrainModel work;
  private final TrainingSettings settings;
  private final Work.TrainModel leased;
  private final LeasedModel model;
  private final Engine.Listener worker;
  private final TrainingListener progress;
  private final Trainer trainer;

  private final Optional<KeptModels.Kept> kept;
  private boolean hasWeights;
  private boolean hasTrained;

  TrainableModel(LeaseRunner runner, Work.TrainModel leased, Engine.Listener listener) {
    this.runner = runner;
    this.worker = listener;
    this.progress = new Meter();
    this.leased = leased;
    this.model = LeasedModel.of(runner.recipe(), runner.trainings(), runner.corpus(), leased);
    this.settings = model.settings();
    this.work = model.work();
    this.trainer =
        new Trainer(
            settings,
            model.shape(),
            work.isRetraining() || runner.recipe().trainsFromScratch()
                ? settings.method().cooling(work::cooling)
                : work::cooling,
            runner.corpus(),
            runner.seat().session(),
            runner.nanoTime(),
            runner.kept().open(),
            runner.recipe().searches() && (work.isRetraining() || work.total() <= BRIEF));
    this.kept = runner.kept().take(trainer);
  }

  @Override
  public boolean recall() {
    hasWeights =
        kept.filter(one -> one.state().equals(Work.TrainModel.state(work.name(), leased.from())))
            .filter(one -> one.suits(work))
            .map(one -> trainer.takeOver(one.trainer()))
            .orElse(false);
    return hasWeights;
  }

  @Override
  public void load(Path state, long minibatches) throws IOException {
    trainer.resume(model.load(state));
    hasWeights = true;
  }

  @Override
  public Map<String, FolderShelf.Content> save(Path state) throws IOException {
    model.save(trainer.checkpoint(), state);
    return Map.of();
  }

  @Override
  public Report train() {
    boolean isVariant = FinalistRanking.of(work) == FinalistRanking.PREVIEW;
    if (isVariant && !work.yardstick() && !settings.sizing().allows(trainer.shape())) {
      return Report.failed("The cell has more weights than nas.from-scratch.parameters allows.");
    }
    if (!hasWeights) {
      trainer.initialize();
    }
    runner.shared().prepare(trainer, work);
    if (work.team().isPresent()) {
      trainer.join(work, worker);
    }
    worker.stepsBegin();
    Report report = work.assists() ? assist(lease()) : measure(lease());
    hasTrained = true;
    return report;
  }

  private Report assist(TrainingLease lease) {
    TrainingProgress end = lease.trainUntil(work.until());
    if (lease.isLast() && trainer.sharesTests()) {
      trainer.conclude(progress);
    }
    return Objective.PERPLEXITY.report(end.trainPerplexity(), 0);
  }

  private Report measure(TrainingLease lease) {
    return work.isRetraining()
        ? Objective.PERPLEXITY.report(retrain(lease), 0)
        : FinalistRanking.of(work).train(lease);
  }

  @Override
  public long untrained() {
    return hasTrained ? leased.until() - position() : 0;
  }

  /** The minibatches that are done, as the controller counts them. */
  private long position() {
    long taken = trainer.progress().steps().taken();
    return taken >= work.until() || trainer.hasEnded()
        ? leased.until()
        : leased.from()
            + (taken - work.from())
                * (leased.until() - leased.from())
                / (work.until() - work.from());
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

  @Override
  public Report export(Report validated, Path state) throws IOException {
    save(state);
    return new ModelExport(runner, lease(), model.standsIn()).write(validated, state);
  }

  private TrainingLease lease() {
    return new TrainingLease(
        work, trainer, settings, progress, runner.corpus().vocabulary().size(), this::endsEarly);
  }

  /** A lease must advance, even if it has had to compute a lost state again. */
  private boolean endsEarly() {
    return worker.endsEarly() && position() > leased.from() && trainer.isInStepWithTeam();
  }

  /** The minibatches of this lease, as a single worker would take them. */
  long minibatches() {
    return Math.max(0, trainer.progress().steps().taken() - work.from());
  }

  @Override
  public void close() {
    trainer.close();
    if (hasTrained && mayKeep()) {
      runner
          .kept()
          .put(new KeptModels.Kept(Work.TrainModel.state(work.name(), position()), work, trainer));
    }
  }

  /**
   * An assistant that averages weights has moments of its own, which a resumed search would lack.
   * That does no harm on a GPU, where no search repeats.
   */
  private boolean mayKeep() {
    return !work.assists()
        || work.team().orElseThrow().period() == DataParallel.EVERY_STEP
        || runner.seat().session().device().isGpu();
  }

  /** Shows the worker that the lease advances. */
  private final class Meter implements TrainingListener {
    private boolean isNearlyDone;

    @Override
    public void step(int epoch, double share) {
      runner.seat().progress().addAndGet(settings.sizes().tokens());
      boolean isLast = work.isRetraining() && epoch == runner.trainings().retrainingEpochs();
      if (!isNearlyDone && isLast && share > NEARLY_DONE) {
        isNearlyDone = true;
        worker.nearlyDone();
      }
    }

    @Override
    public void learned(double loss, double rate) {
      worker.stepped(
          new StepMeter.Steps(
              position(), 1, settings.sizes().tokens(), loss, rate, position() == leased.until()));
    }

    @Override
    public void epoch(Epoch epoch) {
      if (!runner.recipe().searches() && !work.assists()) {
        LogEvent.TRAINING_EPOCH.log(
            LoggerFactory.getLogger(TrainableModel.class),
            epoch.epoch(),
            epoch.perplexity().train(),
            epoch.perplexity().valid(),
            epoch.perplexity().best(),
            epoch.learningRate(),
            epoch.averaging(),
            Math.round(epoch.tokensPerSecond()),
            epoch.secondsSpent());
      }
    }

    @Override
    public void validating() {
      worker.stepsBegin();
      runner.showProgress();
    }
  }
}
