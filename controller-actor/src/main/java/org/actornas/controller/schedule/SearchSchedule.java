package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.controller.finals.Derivation;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.finals.Retraining;
import org.actornas.controller.finals.StageBudget;
import org.actornas.controller.finals.StagesLeft;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.Distinct;

/**
 * A search as a whole: its stages, its result and its checkpoint. A {@link StageSequence} runs the
 * stages.
 *
 * <p>A schedule has no clock and no randomness: the same sequence of events always produces the
 * same state. A schedule that is restored from a {@linkplain #snapshot snapshot} equals the
 * original. Not thread-safe.
 */
public final class SearchSchedule {

  private final Subject subject;
  private final ScheduleLog log;
  private final SearchProgress progress;
  private final SearchLoop loop;
  private final Derivation derivation;
  private final Retraining retraining;
  private final FinalStage finals;
  private final StageSequence stages;

  /**
   * Composes a new search from its stages.
   *
   * @param usesMemory whether the strategy fills and reads the memory buffer
   * @param rewardEntropyWeight the weight of an architecture's entropy in its reward
   * @param distinct empty if the search evaluates whatever the strategy proposes, even again
   */
  public SearchSchedule(
      SearchSettings settings,
      boolean usesMemory,
      float rewardEntropyWeight,
      Subject subject,
      Optional<Distinct> distinct,
      ScheduleLog log) {
    this.subject = subject;
    this.log = log;
    progress = new SearchProgress(settings, usesMemory, rewardEntropyWeight, subject, distinct);
    derivation = new Derivation(progress.settings().candidates(), this::sampleCandidates);
    retraining = new Retraining(subject.objectives(), settings.candidates().retrained());
    finals = new FinalStage(subject, new StageBudget(settings));

    List<Stage> all;
    if (!settings.usesSharedWeights()) {
      loop = new ProgramTrials(progress, subject, distinct, log);
      all = List.of(loop);
    } else if (settings.trainsTrials()) {
      loop = new ShortTrainings(progress, subject, finals.terms(), distinct, log);
      all = List.of(loop, derivation, retraining, finals);
    } else if (settings.hasTrainedWeights()) {
      loop = new FixedWeightsSearch(progress, subject, finals.terms(), log);
      all = List.of(loop, derivation, retraining, finals);
    } else {
      loop = new SharedWeightsSearch(progress, subject, finals.terms(), log);
      all = List.of(loop, derivation, retraining, finals);
    }
    stages = new StageSequence(progress, all);
  }

  private Next sampleCandidates() {
    return ((SupernetLoop) loop).sampleCandidates();
  }

  /** See {@link Stage#next}. */
  public Next next(BooleanSupplier lacksTasks) {
    return stages.current().map(stage -> stage.next(lacksTasks)).orElseGet(Next.Finish::new);
  }

  /**
   * Applies an event.
   *
   * @throws IllegalStateException if the event is not possible now
   */
  public Effects apply(SearchEvent event) {
    // the event may end the round
    Optional<FinalStage.Position> round = begunFinals().map(FinalStage::position);

    Effects effects = stages.apply(event);
    log.happened(event, effects, round, subject);
    return effects;
  }

  /** See {@link SearchLoop#reviewBudget}. */
  public Optional<Budget.Part> reviewBudget(Effort spent, int workers) {
    if (loop instanceof SupernetLoop supernet) {
      finals.budget().review(spent, workers, supernet.timedTrials());
    }
    return loop.reviewBudget(spent, workers);
  }

  // ---- what the workers need

  /** The tasks that are not done, in the order of planning. */
  public List<Task> openTasks() {
    return stages.openTasks();
  }

  /**
   * Returns the work for an open task. Each lease of the task computes the same. The first lease of
   * a training task assigns a free cursor to the task.
   *
   * @param inRound whether the store merges the result of training with the others of a round
   * @param compressed whether that round spares the network
   */
  public Work workFor(Task task, boolean inRound, boolean compressed) {
    return switch (task) {
      case Task.Training train ->
          new Work.TrainShared(
              train.architectures(),
              progress.training().cursorOf(train),
              train.learningRate(),
              train.firstStep(),
              inRound,
              compressed);
      case Task.Evaluation evaluation -> evaluation.work();
      case Task.Scoring scoring -> new Work.Score(scoring.architectures());
      case Task.ModelTraining leg -> leg.work().knowing(finals.costsOf(leg.finalist()));
    };
  }

  /** The oldest version of the shared weights that a new lease may use. */
  public long weightsVersion() {
    return progress.training().tasksDone(); // the store has applied the push of each
  }

  /**
   * Returns the report that stands in for a task at which workers keep failing; empty if the search
   * cannot go on without the task. Failing the search after its epochs would discard its result.
   */
  public Optional<Report> reportOfAbandoned(Task task, String reason) {
    if (!(task instanceof Task.ModelTraining leg)) {
      return Optional.empty();
    }
    Objective objective = subject.objectives().main();
    return leg.stage() == Phase.RETRAINING
        ? Optional.of(objective.report(objective.worst(), 0))
        : Optional.of(Report.failed(reason)).filter(any -> leg.finalist().isDispensable());
  }

  public StagesLeft stagesLeft(int workers) {
    boolean isScoring = !derivation.isDone();
    boolean trains = isScoring ? subject.finals().isPresent() : finals.hasBegun();
    return new StagesLeft(
        derivation.racesLeft(),
        derivation.passesLeft(),
        isScoring ? retraining.wanted() : retraining.openTasks().size(),
        trains ? finals.stepsLeft(workers) : 0);
  }

  // ---- the result

  /** The scored candidates, in the order of the history. */
  public List<Trial> scored() {
    return stages.candidates();
  }

  /** The best final candidate, or the {@link BestTrial} until one has been scored. */
  public Optional<Trial> best() {
    return scored().stream().min(subject.objectives().bestFirst()).or(progress::best);
  }

  /** The end of a search that has nothing left to do. */
  public SearchEnd finished() {
    if (loop instanceof ProgramTrials program) {
      return program.finished();
    }
    Optional<Trial> best = best().filter(subject.objectives()::succeeded);
    if (best.isEmpty()) {
      return SearchEnd.Failed.diverged(scored(), subject);
    }
    finals.whyNoWinner(scored()).ifPresent(log::winnerMissing);
    return new SearchEnd.Completed(best.get(), scored(), finals.result());
  }

  /** The end of a search that the user stops. */
  public SearchEnd stopped(String reason) {
    return new SearchEnd.Stopped(reason, best().filter(subject.objectives()::succeeded), scored());
  }

  // ---- the state

  public SearchProgress progress() {
    return progress;
  }

  public SearchLoop loop() {
    return loop;
  }

  public FinalStage finals() {
    return finals;
  }

  private Optional<FinalStage> begunFinals() {
    return Optional.of(finals).filter(FinalStage::hasBegun);
  }

  /** The current epoch, from 1. */
  public int epoch() {
    return progress.epoch();
  }

  public Phase phase() {
    return progress.phase();
  }

  /** The round of the finals; empty outside them. */
  public Optional<FinalStage.Position> round() {
    return begunFinals().filter(any -> phase() == Phase.FINALS).map(FinalStage::position);
  }

  /** The progress of the search, as shown to users. */
  public Standing standing() {
    return progress.standing(
        progress.summary(finals.leader().or(this::best)),
        loop.spending,
        loop.lastEpoch(),
        stages.current().map(Stage::count).orElse(Stage.Count.COMPLETE));
  }

  /** Returns a copy of the state. */
  public SearchSnapshot snapshot() {
    return progress.snapshot(
        derivation.snapshot(), retraining.snapshot(), begunFinals().map(FinalStage::snapshot));
  }

  /**
   * Restores a snapshot into this newly created schedule. If the saved search had finished and more
   * epochs are now configured, the next epoch begins.
   *
   * @param history the lines that a program's evaluations had recorded up to the snapshot
   */
  public void restore(SearchSnapshot snapshot, List<Trial> history) {
    progress.restore(snapshot, history);
    loop.restore(snapshot, history);
    if (loop.isDone()) {
      derivation.restore(snapshot.phases().derivation());
      retraining.restore(snapshot.phases().retraining());
      snapshot.phases().finals().filter(finals::continues).ifPresent(finals::restore);
    }
    stages.resume();
  }
}
