package org.actornas.languagemodel.training.lease;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.engine.WorkerEngine;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.WorkerWeights;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ResumableTraining;
import org.actornas.worker.engine.Workload;

/** Does those leases of one worker that train one model. */
public record LeaseRunner(
    Recipe recipe,
    Trainings trainings,
    Corpus corpus,
    Workload.Seat seat,
    WorkerWeights shared,
    LongSupplier nanoTime,
    KeptModels kept)
    implements WorkerEngine.ModelLeases {
  /** A GPU loads its kernels again for each session, so two models stay open there. */
  public LeaseRunner(
      Recipe recipe,
      Trainings trainings,
      Corpus corpus,
      Workload.Seat seat,
      WorkerWeights shared,
      LongSupplier nanoTime) {
    this(
        recipe,
        trainings,
        corpus,
        seat,
        shared,
        nanoTime,
        new KeptModels(Math.max(shared.lastingModels(), seat.session().device().isGpu() ? 2 : 0)));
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
    try (TrainableModel model = new TrainableModel(this, work, listener)) {
      Report report =
          new ResumableTraining(seat.shelf(), workspace, workspace, this::showProgress)
              .run(work, model);
      long alone = model.minibatches();
      long steps = work.team().map(team -> team.workers() * team.steps(alone)).orElse(alone);
      return new Outcome.Evaluated(List.of(report), steps * sizes.tokens(), 0)
          .leaving(model.untrained());
    }
  }

  /** Shows the worker that a lease advances while it trains no tokens. */
  void showProgress() {
    seat.progress().incrementAndGet();
  }

  @Override
  public void close() {
    kept.close();
  }
}
