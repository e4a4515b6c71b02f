package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.plan.WinnerRules;

/**
 * The last stage of a search, which trains the model that the user gets: the {@link Finals} among
 * several models, or the {@link WinnerTraining} of one. A search chooses it once.
 *
 * <p>Each decides who trains, for how long, and how much is left. This class has what both need:
 * the leases that take the models to the goal of a round, the restart of a model that has diverged,
 * and the state for a checkpoint. A round ends when all its models have reached its goal, so the
 * order of their results does not matter.
 */
public abstract sealed class FinalStage permits Finals, WinnerTraining {
  /** Marks the settings of a search's identity that are fixed only during this stage. */
  public static final String SETTING = "the finals' ";

  /** A yardstick is timed on one of this many parts of its training. */
  private static final int TIMED_PART = 100;

  final Subject subject;
  final Objectives objectives;

  /** The candidates in the order of their turns, and then the yardsticks. Empty at first. */
  final List<Finalist> all = new ArrayList<>();

  private final Map<Long, Task.ModelTraining> open = new LinkedHashMap<>();

  /** Until the stage begins, the plan without a budget of time. */
  FinalsPlan plan;

  int round;

  /**
   * The round that is under way.
   *
   * @param round counts from 1
   * @param goal the minibatches that a finalist has at its end
   */
  public record Position(int round, int rounds, long goal) {}

  /** The state for a checkpoint. */
  public record Snapshot(
      FinalsPlan plan, List<Finalist> all, List<Task.ModelTraining> open, int round) {
    public Snapshot {
      plan =
          plan.withYardsticks((int) all.stream().filter(Finalist::yardstick).count())
              .withBrackets(
                  Finalist.byBracket(all.stream().filter(one -> !one.yardstick())).stream()
                      .map(List::size)
                      .toList());
    }

    /** The candidate with the best latest result, of those whose state is saved. */
    public Optional<Finalist> leader(Objectives objectives) {
      return all.stream()
          .filter(one -> !one.yardstick() && one.done() > 0)
          .min(Comparator.comparing(Finalist::trial, objectives.bestFirst()));
    }

    /** Whether a saved state is older than the latest one of its finalist. */
    public boolean outdates(String state) {
      return all.stream()
          .anyMatch(
              one -> {
                String training = one.prefix() + one.restarts() + "-";
                String rest = state.startsWith(training) ? state.substring(training.length()) : "";
                return rest.matches("\\d{1,18}") && Long.parseLong(rest) < one.done();
              });
    }
  }

  FinalStage(Subject subject) {
    this.subject = subject;
    this.objectives = subject.objectives();
    this.plan = subject.finals().orElseGet(() -> new FinalsPlan(1, List.of(), 1, 0, 0));
  }

  public static FinalStage of(Subject subject, StageBudget budget) {
    FinalStageRules rules = subject.finalsRules().stage();
    return rules instanceof WinnerRules winner
        ? new WinnerTraining(subject, winner, budget)
        : new Finals(subject, (Variants) rules, budget);
  }

  // ---- what each stage decides

  /** The percentage of a budget of time after which no epoch begins. */
  public abstract int percentForEpochs();

  /** The architectures that this stage needs among the final candidates. */
  public abstract List<Architecture> requiredCandidates();

  /**
   * Chooses the models, and plans their first round.
   *
   * @param ranked those of the scored candidates that may enter, best first; not empty
   */
  abstract Snapshot enter(List<Trial> scored, List<Trial> ranked);

  /** The candidates that train in this round. After the last one, they are the winners. */
  abstract List<Finalist> field();

  /** Takes note that all models have reached the goal of a round that is not the last. */
  abstract void endRound();

  /** Returns the plan with a further round. A budget of time plans each round when it begins. */
  abstract FinalsPlan extended();

  /** The yardstick, if it must show its speed in a short lease before the candidates train. */
  Optional<Finalist> untimed() {
    return Optional.empty();
  }

  /** Takes note that this lease has ended. */
  void timed(Finalist yardstick) {}

  /** The most minibatches of a lease. */
  abstract int leaseLength();

  /** Whether a lease that has come so far should end now, because the time would not suffice. */
  public boolean isOverdue(Task.ModelTraining task, long minibatches) {
    return false;
  }

  /** Takes note that a lease has ended early. By default, a further one does the rest. */
  void endedEarly(long minibatches) {}

  /** The winners, the best first, when all training is done. */
  abstract List<Finalist> winners();

  /** The steps that the busiest of some workers has yet to take. */
  abstract double stepsLeft(int workers);

  // ---- the course of the stage

  /** Chooses the models, unless no candidate has a value and meets the constraints. */
  final void begin(List<Trial> scored) {
    List<Trial> ranked =
        objectives.rank(scored).best(Integer.MAX_VALUE).stream()
            .map(Ranking.Entry::trial)
            .filter(trial -> objectives.violation(trial.result()) == 0)
            .toList();
    if (!ranked.isEmpty()) {
      restore(enter(scored, ranked));
    }
  }

  final boolean hasBegun() {
    return !all.isEmpty();
  }

  /**
   * Creates the tasks that have become due.
   *
   * @param first the number of the first task
   */
  final List<Task> plan(long first) {
    if (open.isEmpty() && untimed().isPresent()) {
      long until = Math.max(1, plan.total() / TIMED_PART);
      Task.ModelTraining task =
          new Task.ModelTraining(
              first, untimed().orElseThrow(), Math.min(until, leaseLength()), plan.total());
      open.put(first, task);
      return List.of(task);
    }
    if (open.isEmpty() && plan.goal(round) < plan.total() && behind().isEmpty()) {
      endRound();
      round++;
      if (round == plan.rounds().size()) {
        plan = extended();
      }
    }
    List<Task> tasks = new ArrayList<>();
    for (Finalist one : behind()) {
      if (open.values().stream().noneMatch(task -> task.finalist().is(one))) {
        FinalsPlan.Stretch lease = plan.withLease(leaseLength()).next(one.done(), one.yardstick());
        Task.ModelTraining task =
            new Task.ModelTraining(first + tasks.size(), one, lease.goal(), lease.total());
        open.put(task.id(), task);
        tasks.add(task);
      }
    }
    return tasks;
  }

  final Stream<Finalist> contenders() {
    return all.stream().filter(one -> !one.yardstick() && !one.hasGivenUp());
  }

  final Stream<Finalist> yardsticks() {
    return all.stream().filter(one -> one.yardstick() && !one.hasGivenUp());
  }

  /** The models that have not reached the goal of this round. */
  final List<Finalist> behind() {
    return running().filter(one -> one.done() < plan.goal(round)).toList();
  }

  /** The models of this round. No yardstick trains if all candidates have given up. */
  final Stream<Finalist> running() {
    int rivals = field().isEmpty() ? 0 : plan.yardsticksIn(round);
    return Stream.concat(field().stream(), yardsticks().limit(rivals));
  }

  /**
   * Ends a task. The winners' last trials enter the history only when the stage is over.
   *
   * @param nextTask the number of the first task that follows
   */
  final Effects finish(SearchEvent.ModelTrained event, long nextTask) {
    Task.ModelTraining task = event.task();
    Task.ModelTraining planned = Objects.requireNonNull(open.remove(task.id()));
    Finalist before = task.finalist();
    Trial trial = event.trial().with(completed(event.report(), before));
    Finalist after =
        objectives.succeeded(trial)
            ? before.trained(trial, task.until())
            : before.restarted(
                subject.resultRules().failureIsDivergence() ? before.trial() : trial);
    boolean wasTimed = open.isEmpty() && untimed().filter(after::is).isPresent();
    all.replaceAll(one -> one.is(after) ? after : one);
    if (wasTimed) {
      timed(after);
    }
    if (task.until() < planned.until()) {
      endedEarly(after.done());
    }
    if (round >= plan.halvings() && after.done() == 0) {
      letSecondGoFirst(after);
    }
    List<Trial> lines = new ArrayList<>();
    if (!after.yardstick() && after.done() < plan.total()) {
      lines.add(stopped(trial));
    }
    List<Task> tasks = plan(nextTask);
    for (Finalist winner : result().map(TrainedModels::winners).orElse(List.of())) {
      if (winner.yardstick()) {
        lines.add(stopped(field().get(0).trial()));
      }
      lines.add(line(winner.trial()));
    }
    return new Effects(tasks, lines, List.of());
  }

  /** A model that has diverged gets a lower learning rate, which costs more than it leads by. */
  private void letSecondGoFirst(Finalist diverged) {
    (diverged.yardstick() ? yardsticks() : contenders())
        .filter(one -> one.bracket() == diverged.bracket())
        .limit(2)
        .filter(second -> second.restarts() < diverged.restarts())
        .findFirst()
        .ifPresent(second -> Collections.swap(all, all.indexOf(second), all.indexOf(diverged)));
  }

  private Trial stopped(Trial trial) {
    return trial.with(line(trial).result().asLast());
  }

  /** Adds the numbers that a lease does not measure again. */
  private Report completed(Report report, Finalist before) {
    List<Report.NamedNumber> numbers = new ArrayList<>(report.numbers());
    Report earlier = before.trial().result();
    Stream<Report.NamedNumber> lasting =
        before.variant().isPresent() && before.done() > 0
            ? earlier.numbers().stream().filter(one -> !one.name().equals(objectives.main().name()))
            : tradeOffs(earlier).filter(any -> !before.yardstick());
    lasting.filter(one -> !report.numbersByName().containsKey(one.name())).forEach(numbers::add);
    return new Report(
        report.reward(),
        numbers,
        report.failure(),
        report.stopped(),
        report.promotions(),
        report.course(),
        report.cause());
  }

  /** The numbers of a report that count besides the main objective. */
  private Stream<Report.NamedNumber> tradeOffs(Report report) {
    List<String> names = objectives.names().stream().skip(1).toList();
    return report.numbers().stream().filter(one -> names.contains(one.name()));
  }

  /** A cell's line has only the objectives and constraints, as for the other stages. */
  private Trial line(Trial trial) {
    Report all = trial.result();
    Report only = objectives.main().report(objectives.of(trial), all.reward());
    List<Report.NamedNumber> numbers =
        objectives.main().ofPaper()
            ? Stream.concat(only.numbers().stream(), tradeOffs(all)).toList()
            : all.numbers();
    Report line =
        new Report(all.reward(), numbers, all.failure(), false, Math.min(round, plan.halvings()));
    return trial.with(all.course().map(line::with).orElse(line));
  }

  // ---- the state

  /** Empty until the stage is over, and if all candidates have given up. */
  final Optional<TrainedModels> result() {
    return !open.isEmpty() || field().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new TrainedModels(winners(), yardsticks().findFirst(), plan, List.copyOf(all)));
  }

  /** The number of models in this round, whether or not they have reached its goal. */
  final int models() {
    return plan.contenders(round) + plan.yardsticksIn(round);
  }

  final Position position() {
    return new Position(
        Math.min(round, plan.halvings()) + 1,
        plan.halvings() + 1,
        round < plan.halvings() ? plan.goal(round) : plan.total());
  }

  final boolean isOpen(long taskId) {
    return open.containsKey(taskId);
  }

  final List<Task.ModelTraining> openTasks() {
    return List.copyOf(open.values());
  }

  /** The best of the latest results. The yardstick counts only until a candidate has one. */
  final Optional<Trial> leader() {
    return all.stream()
        .filter(one -> one.done() > 0)
        .min(
            Comparator.comparing(Finalist::yardstick)
                .thenComparing(Finalist::trial, objectives.bestFirst()))
        .map(Finalist::trial);
  }

  /** The planned minibatches. */
  final int total() {
    return (int) Math.min(Integer.MAX_VALUE, plan.minibatches());
  }

  /** The minibatches that are done. */
  final int done() {
    return (int) Math.min(total(), all.stream().mapToLong(Finalist::done).sum());
  }

  final Snapshot snapshot() {
    return new Snapshot(plan, List.copyOf(all), openTasks(), round);
  }

  /** Gives a stage that has not begun a state. */
  final void restore(Snapshot snapshot) {
    plan = snapshot.plan();
    round = snapshot.round();
    all.addAll(snapshot.all());
    snapshot.open().forEach(task -> open.put(task.id(), task));
  }
}
