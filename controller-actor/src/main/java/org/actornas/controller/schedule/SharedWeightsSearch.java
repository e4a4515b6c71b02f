package org.actornas.controller.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.Guidance;

/**
 * The loop of the paper (Adam and Lorraine, 2019). Each epoch trains the shared weights and then
 * the policy, as ENAS does, and lets the memory buffer store architectures (section 3.3).
 *
 * <pre>
 *   SHARED ------> CONTROLLER ------> MEMORY ------> EPOCH_END ---> SHARED of the next epoch
 *   train S        C steps of         store cells     record the     or, after the last epoch,
 *   minibatches    the policy                         epoch          the next stage
 * </pre>
 *
 * With the {@linkplain Schedule setting} {@code overlapped}, the phase OVERLAPPED replaces SHARED
 * and CONTROLLER. After m of the epoch's S minibatches, the policy may have sampled at most {@code
 * 1 + C m / S} controller steps. The training of the next epoch is planned early, so that workers
 * do not run out of tasks.
 */
final class SharedWeightsSearch extends SupernetLoop {

  private final SharedTraining training;
  private final ColdStart coldStart;

  SharedWeightsSearch(
      SearchProgress progress, Subject subject, FinalStage.Terms terms, ScheduleLog log) {
    super(progress, subject, terms, log);
    this.training = progress.training();
    // the later stages give up at most an eighth of their time
    this.coldStart =
        new ColdStart(
            settings.budget().time().multipliedBy(100L - terms.percentForEpochs()).dividedBy(800));
  }

  @Override
  public Phase firstPhase() {
    return settings.asynchrony().isOverlapped() ? Phase.OVERLAPPED : Phase.SHARED;
  }

  @Override
  Next nextInEpoch(BooleanSupplier lacksTasks) {
    return switch (phase()) {
      case SHARED -> trainingIsDue() ? sampleTraining() : new Next.Wait();
      case OVERLAPPED -> trainingIsDue() ? sampleTraining() : nextControllerStep();
      default -> nextControllerStep();
    };
  }

  @Override
  public Optional<Effects> apply(SearchEvent event, int epoch, long firstTask) {
    return switch (event) {
      case SearchEvent.TrainingSampled sampled when phase() == firstPhase() && trainingIsDue() ->
          Optional.of(planTraining(sampled, firstTask));
      case SearchEvent.TrainingDone done when training.isOpen(done.taskId()) ->
          Optional.of(finishTraining(done));
      default -> super.apply(event, epoch, firstTask);
    };
  }

  // ---- 1. The policy samples a cell for each minibatch, and workers train the shared weights.

  private boolean trainingIsDue() {
    boolean aheadIsDue = phase() == Phase.OVERLAPPED && !isPlannedAhead() && training.runsShort();
    return !training.isPlanned() || aheadIsDue;
  }

  private boolean isPlannedAhead() {
    return training.isPlannedAhead() || !hasAnotherEpoch();
  }

  private Next sampleTraining() {
    return progress.sample(Next.Purpose.TRAINING, settings.shared().minibatches());
  }

  @Override
  public boolean admits(Next.Sample sample) {
    return sample.purpose() == Next.Purpose.TRAINING ? trainingIsDue() : stepIsDue();
  }

  private Effects planTraining(SearchEvent.TrainingSampled event, long firstTask) {
    List<Task.Training> tasks = training.plan(event, firstTask, policy.version());
    endStepsIfDone();
    return Effects.ofTasks(tasks);
  }

  private Effects finishTraining(SearchEvent.TrainingDone event) {
    training.finish(event);
    if (phase() == Phase.SHARED && training.isDone()) {
      progress.enter(Phase.CONTROLLER);
    }
    endStepsIfDone();
    return Effects.NONE;
  }

  // ---- 2. Workers evaluate sampled cells, and the policy learns from their rewards. Each update
  // (SearchProgress.dueUpdate) also asks the memory buffer for cells. Enas.learn minimizes both
  // losses.

  @Override
  long stepsDue() {
    if (phase() != Phase.OVERLAPPED) {
      return super.stepsDue();
    }
    long steps = settings.controller().steps();
    long paced = steps * training.tally().minibatches() / settings.shared().minibatches();
    return Math.min(steps, 1 + paced);
  }

  // ---- 3. The memory buffer stores cells of the trained policy (SearchLoop.next), and the epoch
  // ends.

  /** In the overlapped schedule, this epoch's training must be done, and the next one's planned. */
  @Override
  boolean awaitsOnlySteps() {
    return phase() == Phase.CONTROLLER
        || (phase() == Phase.OVERLAPPED && training.isDone() && isPlannedAhead());
  }

  /** Whatever the budget says, each epoch whose training is planned is finished. */
  @Override
  boolean hasAnotherEpoch() {
    long unsampled =
        phase() == Phase.OVERLAPPED ? settings.controller().steps() - policy.sampledInPhase() : 0;
    return epoch() < settings.mostEpochs()
        && (training.isPlannedAhead() || !isSpentAfter(unsampled));
  }

  @Override
  Duration charged(Effort spent) {
    return coldStart.without(spent, epoch() == 1 && phase() == Phase.SHARED);
  }

  // ---- 4. The policy samples the final candidates for the next stage, the Derivation.

  /**
   * Untrained weights say nothing about the user's architectures, so these are final candidates.
   * While the weights train, the order of the trials is only a hint, so several get a place.
   */
  @Override
  public Guidance guidance(Next.Sample sample) {
    if (sample.purpose() != Next.Purpose.CANDIDATES) {
      return Guidance.NONE;
    }
    List<Architecture> given = givenCandidates(sample.count());
    return Guidance.keeping(given, feasible.best((sample.count() - given.size() + 1) / 2));
  }

  // ---- the state

  @Override
  public List<Task> openTasks() {
    return Stream.<Task>concat(training.open(), policy.steps().openTasks().stream()).toList();
  }

  @Override
  public Count count() {
    int minibatches = training.tally().minibatches();
    return switch (phase()) {
      case SHARED -> new Count(minibatches, settings.shared().minibatches());
      case OVERLAPPED ->
          new Count(
              minibatches + policy.updatesInPhase(),
              settings.shared().minibatches() + settings.controller().steps());
      default -> super.count();
    };
  }
}
