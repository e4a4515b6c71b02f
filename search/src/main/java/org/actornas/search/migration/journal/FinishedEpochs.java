package org.actornas.search.migration.journal;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.controller.schedule.ControllerSteps;
import org.actornas.controller.schedule.PolicyProgress;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.schedule.SharedTraining;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.strategies.proposal.Baseline;

/**
 * Rebuilds the state of a search with shared weights from the record of its finished epochs.
 *
 * @param epochs the number of finished epochs, at least 1
 * @param history the lines of these epochs. It has final candidates only if the search is complete
 * @param baseline the baseline at the end of the last epoch
 * @param bufferSize the size of the memory buffer at the end of the last epoch
 */
public record FinishedEpochs(
    SearchSettings settings, int epochs, List<Trial> history, double baseline, int bufferSize) {

  /** The number of training tasks in these epochs. Each task has pushed its weights once. */
  public long trainingTasks() {
    SearchSettings.SharedPhase shared = settings.shared();
    return (long) epochs * ((shared.minibatches() - 1) / shared.minibatchesPerLease() + 1);
  }

  /**
   * Fills a memory buffer with cells from the history. They are spread evenly over the epochs that
   * have stored cells, so the buffer again remembers the earlier policies.
   */
  public BufferSnapshot buffer() {
    List<Architecture> cells =
        lines(Phase.CONTROLLER).stream()
            .filter(line -> line.epoch() >= settings.memory().firstEpoch())
            .map(Trial::architecture)
            .toList();
    int size = Math.min(bufferSize, cells.size());
    return new BufferSnapshot(
        epochs,
        IntStream.range(0, size)
            .mapToObj(slot -> cells.get((int) ((long) slot * cells.size() / size)))
            .toList());
  }

  /**
   * Returns the state after the last epoch. {@code SearchSchedule#restore} begins the next epoch if
   * there is one.
   *
   * @param policyVersion the version of the saved policy
   * @param pushes the version of the saved weights
   */
  public SearchSnapshot snapshot(long policyVersion, long pushes) {
    List<Trial> evaluated = lines(Phase.CONTROLLER);
    List<Trial> candidates = lines(Phase.DERIVATION);
    long steps = evaluated.stream().mapToLong(Trial::step).max().orElse(-1) + 1;
    long minibatches = (long) epochs * settings.shared().minibatches();
    return new SearchSnapshot(
        new SearchSnapshot.Point(
            epochs,
            candidates.isEmpty() ? Phase.DERIVATION : Phase.DONE,
            pushes + steps + candidates.size(),
            minibatches
                + steps * settings.controller().architecturesPerStep()
                + sampledForMemory()
                + candidates.size()),
        buffer().entries().size(),
        EpochStatistics.NONE,
        SearchSnapshot.Phases.withCandidates(
            SharedTraining.Snapshot.idle(
                epochs, new SharedTraining.Planned(epochs, minibatches), pushes),
            new PolicyProgress.Snapshot(
                new Baseline(settings.controller().baselineDecay(), baseline, evaluated.size()),
                policyVersion,
                0,
                steps,
                (long) epochs * settings.controller().steps(),
                new ControllerSteps.Snapshot(List.of(), List.of())),
            candidates),
        evaluated.stream()
            .filter(line -> line.epoch() == epochs)
            .min(Objectives.PERPLEXITY.bestFirst()),
        List.of(),
        Effort.NONE);
  }

  private long sampledForMemory() {
    long sampled = 0;
    for (int epoch = 1; bufferSize > 0 && epoch <= epochs; epoch++) {
      sampled += settings.memory().wanted(epoch, (int) Math.min(sampled, bufferSize));
    }
    return sampled;
  }

  private List<Trial> lines(Phase stage) {
    return history.stream().filter(line -> line.stage() == stage).toList();
  }
}
