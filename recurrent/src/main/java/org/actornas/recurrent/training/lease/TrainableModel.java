package org.actornas.recurrent.training.lease;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.training.Trainer;
import org.actornas.recurrent.training.TrainingCheckpoints;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Trainable;

/** A language model, for one lease of the final stage or of the retraining. */
final class TrainableModel implements Trainable, AutoCloseable {

  /** A retraining lets the worker request its next task after this share of its last epoch. */
  private static final double NEARLY_DONE = 0.95;

  private final LeaseRunner runner;
  private final Work.TrainModel work;
  private final TrainingSettings settings;
  private final Identity identity;
  private final Engine.Listener worker;
  private final TrainingListener progress;
  private final Trainer trainer;

  /** Whether an LSTM is trained in place of the architecture, which only gives its size. */
  private final boolean standsIn;

  TrainableModel(LeaseRunner runner, Work.TrainModel leased, Engine.Listener listener) {
    this.runner = runner;
    this.worker = listener;
    this.progress = new Meter();
    this.settings =
        runner
            .recipe()
            .training()
            .with(Report.of(0, leased.settings()).numbersByName())
            .slowed(leased.rateFactor())
            .within(TrainingSettings.Limits.NONE);
    RecurrentCell cell = runner.recipe().cells().cell(leased.architectures().get(0));
    NodeForm nodeForm = runner.recipe().cells().nodeForm();
    this.identity =
        TrainingCheckpoints.identity(
            runner.trainings().identity().apply(runner.corpus().hash()), cell, nodeForm);
    CellShape shape = settings.shape(cell, nodeForm, runner.corpus());
    this.standsIn = leased.yardstick() && !cell.equals(RecurrentCell.lstm(Parts.NONE));
    CellShape own = standsIn ? runner.recipe().lstmBeside(shape) : shape;
    this.work =
        leased.yardstick() ? leased.stretched(runner.recipe().yardstickLength(shape, own)) : leased;
    this.trainer =
        new Trainer(
            settings,
            own,
            work.isRetraining() ? settings.method().cooling(work::cooling) : work::cooling,
            runner.corpus(),
            runner.seat().session(),
            runner.nanoTime(),
            runner.open());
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
    boolean isVariant = FinalistRanking.of(work) == FinalistRanking.PREVIEW;
    if (isVariant && !work.yardstick() && !settings.sizing().allows(trainer.shape())) {
      return Report.failed("The cell has more weights than nas.from-scratch.parameters allows.");
    }
    runner.shared().prepare(trainer, work);
    if (work.team().isPresent()) {
      trainer.join(work, worker);
    }
    TrainingLease lease = lease();
    if (work.assists()) {
      return Objective.PERPLEXITY.report(lease.trainUntil(work.until()).trainPerplexity(), 0);
    }
    return work.isRetraining()
        ? Objective.PERPLEXITY.report(retrain(lease), 0)
        : FinalistRanking.of(work).train(lease);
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
    save(state); // nas train continues from it
    return new ModelExport(runner, lease(), standsIn).write(validated, state);
  }

  private TrainingLease lease() {
    return new TrainingLease(
        work, trainer, settings, progress, runner.corpus().vocabulary().size());
  }

  /** The minibatches of this lease, as a single worker would take them. */
  long minibatches() {
    return work.until() - work.from();
  }

  @Override
  public void close() {
    trainer.close();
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
    public void validating() {
      runner.showProgress();
    }
  }
}
