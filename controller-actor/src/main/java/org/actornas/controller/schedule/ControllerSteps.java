package org.actornas.controller.schedule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StaleStep;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.strategies.proposal.Baseline;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.RewardRanks;

/**
 * The controller steps that have been sampled and still await their policy update. Rewards arrive
 * in any order. In the alternating schedule the policy learns in the order of sampling, so that the
 * result does not depend on the speed of workers. In the overlapped schedule it learns in the order
 * of arrival, so that it does not wait for a slow worker. One update can learn from several steps.
 */
public final class ControllerSteps {
  private final Rewards rewards;
  private final Asynchrony asynchrony;

  private final RewardRanks ranks;

  /** All steps, in the order of sampling. */
  private final List<Step> steps = new ArrayList<>();

  /** Steps with rewards, in the order of arrival. */
  private final Deque<Step> rewarded = new ArrayDeque<>();

  /**
   * Turns reports into what the policy learns from.
   *
   * @param repeats how many consecutive evaluations of a step have the same architecture
   * @param drift whether rewards have no known scale, and change as shared weights train. Each is
   *     then ranked among the latest ones that the policy has learned from
   * @param atRungs the rewards of a task at the rungs of early stopping
   */
  record Rewards(
      Objectives objectives,
      float entropyWeight,
      int repeats,
      boolean drift,
      LongFunction<List<Double>> atRungs) {

    /** Whether a reward is replaced with its rank. */
    boolean areRanked() {
      return drift || objectives.comparesAllTrials();
    }

    /** Returns {@code reward + entropyWeight * entropy}. A reward of NaN counts as 0. */
    double of(double reward, double entropy) {
      return (Double.isNaN(reward) ? 0 : reward) + entropyWeight * entropy;
    }
  }

  /** A step. It has an outcome as soon as its cells are evaluated. */
  private static final class Step {
    final Task.Evaluation task;
    final SearchEvent.StepSampled drawn;
    Optional<Outcome.Evaluated> outcome = Optional.empty();

    Step(Task.Evaluation task, SearchEvent.StepSampled drawn) {
      this.task = task;
      this.drawn = drawn;
    }

    long staleness(long policyVersion) {
      return policyVersion - drawn.policyVersion();
    }
  }

  /**
   * An update that the policy can apply now.
   *
   * @param staleness the number of policy updates since the oldest cells were sampled
   * @param baseline the baseline after the update
   */
  record Ready(Results results, long staleness, Baseline baseline) {}

  ControllerSteps(Rewards rewards, Asynchrony asynchrony) {
    this.rewards = rewards;
    this.ranks =
        rewards.drift()
            ? RewardRanks.ofRecent(rewards.objectives())
            : new RewardRanks(rewards.objectives());
    this.asynchrony = asynchrony;
  }

  void sampled(Task.Evaluation task, SearchEvent.StepSampled drawn) {
    steps.add(new Step(task, drawn));
  }

  int size() {
    return steps.size();
  }

  /** The tasks whose rewards have not arrived, in the order of sampling. */
  List<Task.Evaluation> openTasks() {
    return steps.stream().filter(step -> step.outcome.isEmpty()).map(step -> step.task).toList();
  }

  /** Whether the rewards of a task have not arrived yet. */
  boolean isOpen(long taskId) {
    return find(taskId).isPresent();
  }

  private Optional<Step> find(long taskId) {
    return steps.stream()
        .filter(step -> step.task.id() == taskId && step.outcome.isEmpty())
        .findFirst();
  }

  /** Stores the results of a step. Returns the lines to append to the history. */
  List<Trial> rewarded(int epoch, SearchEvent.RewardAccepted event) {
    Step step =
        find(event.taskId())
            .orElseThrow(
                () -> new IllegalStateException("no step waits for task " + event.taskId()));
    step.outcome = Optional.of(event.outcome());
    rewarded.addLast(step);
    List<Trial> history = new ArrayList<>();
    Outcome.Evaluated outcome = event.outcome();
    for (int k = 0; k < outcome.size(); k++) {
      double entropy = step.drawn.entropies().get(k);
      Report report = outcome.reports().get(k);
      if (rewards.areRanked() && !rewards.drift()) {
        ranks.add(report);
      } else if (!rewards.areRanked() && !report.hasFailed()) {
        report = report.rewarded(rewards.of(report.reward(), entropy));
      }
      history.add(
          new Trial(
              new Trial.Position(Phase.CONTROLLER, epoch, step.task.step()),
              step.task.architectures().get(k),
              report,
              new Trial.Origin(
                  entropy,
                  event.worker(),
                  step.drawn.policyVersion(),
                  outcome.weightsVersion(),
                  step.drawn.replacements().contains(step.task.architectures().get(k)))));
    }
    return history;
  }

  /** The steps that the policy learns from next; none if it must wait for rewards. */
  private List<Step> next(int most, long policyVersion) {
    if (asynchrony.isOverlapped()) {
      return rewarded.stream()
          .limit(most)
          .takeWhile(step -> !isStale(step, policyVersion))
          .toList();
    }
    List<Step> oldest = steps.subList(0, Math.min(most, steps.size()));
    return oldest.stream().allMatch(step -> step.outcome.isPresent()) ? oldest : List.of();
  }

  /**
   * Returns the next update, if its rewards have arrived.
   *
   * @param most the largest number of steps in the update
   * @param policyVersion the current version of the policy
   */
  Optional<Ready> ready(int most, Baseline baseline, long policyVersion) {
    List<Step> due = next(most, policyVersion);
    if (due.isEmpty()) {
      return Optional.empty();
    }
    long staleness =
        due.stream().mapToLong(step -> step.staleness(policyVersion)).max().orElseThrow();
    List<Results> results = new ArrayList<>();
    Baseline updated = baseline;
    RewardRanks among = rewards.drift() ? ranks.with(reportsOf(due)) : ranks;
    for (Step step : due) {
      Ready one = ready(step, updated, staleness, among);
      results.add(one.results());
      updated = one.baseline();
    }
    return Optional.of(new Ready(Results.joined(results), staleness, updated));
  }

  private static List<Report> reportsOf(List<Step> rewarded) {
    return rewarded.stream()
        .flatMap(step -> step.outcome.orElseThrow().reports().stream())
        .toList();
  }

  private Ready ready(Step step, Baseline baseline, long staleness, RewardRanks among) {
    Outcome.Evaluated outcome = step.outcome.orElseThrow();
    List<Integer> firsts = // the first evaluation of each architecture
        IntStream.iterate(0, k -> k < outcome.size(), k -> k + rewards.repeats()).boxed().toList();
    List<Report> reports = firsts.stream().map(k -> mean(outcome.reports(), k)).toList();
    double[] earned = new double[firsts.size()];
    Arrays.setAll(
        earned,
        i ->
            rewards.of(
                rewards.areRanked() ? among.of(reports.get(i)) : reports.get(i).reward(),
                step.drawn.entropies().get(firsts.get(i))));
    Baseline updated = baseline.next(Arrays.stream(earned).average().orElseThrow());
    List<Double> advantages = Arrays.stream(earned).map(updated::advantage).boxed().toList();
    Optional<Results.OffPolicy> offPolicy =
        staleness == 0
            ? Optional.empty()
            : Optional.of(
                new Results.OffPolicy(
                    firsts.stream().map(step.drawn.logProbabilities()::get).toList(),
                    asynchrony.maxImportanceWeight()));
    return new Ready(
        new Results(
            firsts.stream().map(step.task.architectures()::get).toList(),
            reports,
            advantages,
            offPolicy,
            firsts.stream().map(outcome::gradients).toList(),
            1,
            Collections.nCopies(firsts.size(), rewards.atRungs().apply(step.task.id()))),
        staleness,
        updated);
  }

  /**
   * Combines the repeats of an architecture. One that was stopped early has none. If a repeat has
   * failed, the strategy must not learn from the luck of the others.
   */
  private Report mean(List<Report> reports, int first) {
    List<Report> repeats =
        reports.subList(first, Math.min(reports.size(), first + rewards.repeats()));
    return repeats.stream()
        .filter(Report::hasFailed)
        .findFirst()
        .orElseGet(() -> Report.mean(repeats));
  }

  /** Removes the next steps, because the policy has learned from them. */
  void updated(int count) {
    List<Step> learned =
        (asynchrony.isOverlapped() ? rewarded : steps).stream().limit(count).toList();
    if (rewards.drift()) { // not on arrival, whose order depends on the speed of the workers
      reportsOf(learned).forEach(ranks::add);
    }
    learned.forEach(this::remove);
  }

  /** Begins a phase, in which shared weights may give other rewards. */
  void enterPhase() {
    if (rewards.drift()) {
      ranks.outdate();
    }
  }

  /**
   * Drops steps that are too old to learn from. Checks the steps in learning order and stops at the
   * first usable one.
   *
   * @param policyVersion the current version of the policy
   */
  List<StaleStep> dropStale(long policyVersion) {
    List<StaleStep> dropped = new ArrayList<>();
    if (!asynchrony.isOverlapped()) {
      return dropped; // nothing to drop, because maxLag already limits the staleness
    }
    while (!rewarded.isEmpty() && isStale(rewarded.getFirst(), policyVersion)) {
      Step step = rewarded.getFirst();
      remove(step);
      dropped.add(new StaleStep(step.task, step.staleness(policyVersion)));
    }
    return dropped;
  }

  private boolean isStale(Step step, long policyVersion) {
    return step.staleness(policyVersion) > asynchrony.maxStaleness();
  }

  private void remove(Step step) {
    steps.remove(step);
    rewarded.remove(step);
  }

  /**
   * A snapshot of a step.
   *
   * @param outcome the result of the evaluation; empty until the rewards arrive
   */
  record SavedStep(
      Task.Evaluation task, SearchEvent.StepSampled drawn, Optional<Outcome.Evaluated> outcome) {

    SavedStep translated(UnaryOperator<Architecture> translation) {
      List<Architecture> all = task.architectures().stream().map(translation).toList();
      return new SavedStep(
          new Task.Evaluation(task.id(), all, task.policyVersion(), task.step()),
          new SearchEvent.StepSampled(
              drawn.policyVersion(),
              all,
              drawn.entropies(),
              drawn.logProbabilities(),
              drawn.replacements().stream().map(translation).toList()),
          outcome);
    }
  }

  /**
   * A snapshot of all steps.
   *
   * @param steps the steps, in the order of sampling
   * @param rewarded the IDs of the tasks whose rewards have arrived, in the order of arrival
   */
  public record Snapshot(List<SavedStep> steps, List<Long> rewarded) {}

  Snapshot snapshot() {
    return new Snapshot(
        steps.stream().map(step -> new SavedStep(step.task, step.drawn, step.outcome)).toList(),
        rewarded.stream().map(step -> step.task.id()).toList());
  }

  /**
   * Restores a snapshot.
   *
   * @param inPhase the number of trials that the policy has learned from in this phase
   */
  void restore(Snapshot snapshot, List<Trial> history, int inPhase) {
    if (rewards.drift()) {
      restoreRecent(snapshot, history, inPhase);
    } else {
      history.forEach(line -> ranks.add(line.result()));
    }
    Map<Long, Step> byTask = new HashMap<>();
    for (SavedStep saved : snapshot.steps()) {
      Step step = new Step(saved.task(), saved.drawn());
      step.outcome = saved.outcome();
      steps.add(step);
      byTask.put(saved.task().id(), step);
    }
    snapshot.rewarded().forEach(task -> rewarded.addLast(Objects.requireNonNull(byTask.get(task))));
  }

  private void restoreRecent(Snapshot snapshot, List<Trial> history, int inPhase) {
    List<Long> waiting = snapshot.steps().stream().map(step -> step.task().step()).toList();
    List<Report> learned =
        history.stream()
            .filter(line -> line.stage() == Phase.CONTROLLER && !waiting.contains(line.step()))
            .sorted(Comparator.comparingLong(Trial::step))
            .map(Trial::result)
            .toList();
    int earlier = Math.max(0, learned.size() - inPhase);
    learned.subList(0, earlier).forEach(ranks::add);
    ranks.outdate();
    learned.subList(earlier, learned.size()).forEach(ranks::add);
  }
}
