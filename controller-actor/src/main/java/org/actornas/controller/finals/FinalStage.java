package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.WinnerRules;

/**
 * The last stage of a search, which trains the model that the user gets. It owns the leases, their
 * deadlines, the restart of a model that has diverged, and the leading model. A {@link
 * RoundPlanner} says what trains next: the {@link Finals} among several models, or the {@link
 * WinnerTraining} of one.
 *
 * <p>A round ends when all its models have reached its goal, so the order of their results does not
 * matter. Times are in seconds.
 */
public final class FinalStage implements Stage {
  /** Marks the settings of a search's identity that are fixed only during this stage. */
  public static final String SETTING = "the finals' ";

  /** The number in which a candidate may give the error of its lead over the usual design. */
  static final String PAIRED_ERROR = "paired_error";

  /** A yardstick is timed on one of this many parts of its training. */
  private static final int TIMED_PART = 100;

  /** A shorter training goes on even if it seems to overfit, because its best may be luck. */
  private static final int LEAST_BEFORE_OVERFITTING = 1000;

  /** A training that ends early gets longer by one of this many parts. */
  private static final int COOLING_PART = 4;

  private final Subject subject;
  private final Objectives objectives;
  private final StageBudget budget;
  private final RoundPlanner planner;

  private final Deadlines deadlines;

  private final Map<Long, Task.ModelTraining> open = new LinkedHashMap<>();

  /** Until the stage begins, it has no models, and the plan without a budget of time. */
  private StageRound round;

  /** Whether the round has ended for a change of its team, so that its pace says nothing. */
  private boolean teamHasChanged;

  /** Whether the round ends where its furthest model is, once no lease is open. */
  private boolean isCut;

  /**
   * What the stage asks of the epochs before it.
   *
   * @param percentForEpochs the part of a budget of time after which no epoch begins
   * @param required the architectures that must be among the final candidates
   */
  public record Terms(int percentForEpochs, List<Architecture> required) {}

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

    /**
     * The candidate with the best latest result in each bracket, of those whose state is saved. The
     * best is first.
     */
    public List<Finalist> leaders(Objectives objectives) {
      Comparator<Finalist> bestFirst =
          Comparator.comparing(Finalist::trial, objectives.bestFirst());
      return Finalist.byBracket(all.stream().filter(one -> !one.yardstick() && one.done() > 0))
          .stream()
          .map(rivals -> Collections.min(rivals, bestFirst))
          .sorted(bestFirst)
          .toList();
    }
  }

  public FinalStage(Subject subject, StageBudget budget) {
    this.subject = subject;
    this.objectives = subject.objectives();
    this.budget = budget;
    FinalsPlan usual = subject.finals().orElseGet(() -> new FinalsPlan(1, List.of(), 1, 0, 0));
    this.round = new StageRound(usual, List.of(), 0);
    this.planner =
        subject.finalsRules().stage() instanceof WinnerRules winner
            ? new WinnerTraining(winner, budget)
            : Finals.of(subject, budget);
    this.deadlines = new Deadlines(budget, subject.finalsRules().stage(), !planner.followsTeam());
  }

  public Terms terms() {
    return planner.terms();
  }

  public StageBudget budget() {
    return budget;
  }

  // ---- the course of the stage

  @Override
  public Phase firstPhase() {
    return Phase.FINALS;
  }

  @Override
  public List<Task> begin(List<Trial> candidates, long firstTask) {
    if (subject.finals().isPresent()) {
      choose(budget.hasFixedWeights() ? different(candidates) : candidates);
    }
    return hasBegun() ? plan(firstTask) : List.of();
  }

  /** With fixed weights, candidates with equal results are one model, of which the first enters. */
  private static List<Trial> different(List<Trial> candidates) {
    Set<Object> seen = new HashSet<>();
    return candidates.stream()
        .sorted(Comparator.comparingLong(Trial::step))
        .filter(one -> seen.add(List.of(one.reward(), one.result().numbers())))
        .toList();
  }

  @Override
  public Optional<Effects> apply(SearchEvent event, int epoch, long firstTask) {
    return event instanceof SearchEvent.ModelTrained trained
            && open.containsKey(trained.task().id())
        ? Optional.of(finish(trained, firstTask))
        : Optional.empty();
  }

  /** Chooses the models, unless no candidate has a value and meets the constraints. */
  void choose(List<Trial> scored) {
    List<Trial> ranked =
        objectives.rank(scored).best(Integer.MAX_VALUE).stream()
            .map(Ranking.Entry::trial)
            .filter(trial -> objectives.violation(trial.result()) == 0)
            .toList();
    if (!ranked.isEmpty()) {
      StageRound first = planner.first(round.plan(), scored, withoutNoise(ranked));
      restore(new Snapshot(first.plan(), first.all(), List.of(), 0));
    }
  }

  /** Lets each candidate count as worse by its error, so that luck beats no usual design. */
  private List<Trial> withoutNoise(List<Trial> ranked) {
    if (ranked.stream().allMatch(trial -> errorOf(trial) == 0)) {
      return ranked;
    }
    return ranked.stream()
        .sorted(
            Comparator.comparingDouble(
                trial -> objectives.main().cost(objectives.of(trial)) + errorOf(trial)))
        .toList();
  }

  private static double errorOf(Trial trial) {
    double error = trial.result().number(PAIRED_ERROR);
    return error > 0 ? error : 0;
  }

  public boolean hasBegun() {
    return !round.all().isEmpty();
  }

  /**
   * Creates the tasks that have become due.
   *
   * @param first the number of the first task
   */
  List<Task> plan(long first) {
    if (untimed().isPresent()) {
      long total = round.plan().total();
      long until = Math.min(Math.max(1, total / TIMED_PART), round.plan().lease());
      open.put(first, new Task.ModelTraining(first, untimed().orElseThrow(), until, total));
      return List.copyOf(open.values());
    }
    isCut &= deadlines.mayEndAt(round, round.furthest());
    if (isCut && open.isEmpty()) {
      isCut = false;
      round = round.shortenedTo(round.furthest());
    }
    if (open.isEmpty() && !round.isLast() && round.behind(round.goal()).isEmpty()) {
      if (!teamHasChanged) {
        budget.notePace(round);
      }
      teamHasChanged = false;
      round = planner.next(round);
    }
    StageRound due = isCut ? round.shortenedTo(round.furthest()) : round;
    int usual = planner.followsTeam() ? budget.leaseOfTeam(round) : round.plan().lease();
    List<Task> tasks = new ArrayList<>();
    for (Finalist one : due.behind(due.goal())) {
      if (open.values().stream().noneMatch(task -> task.finalist().is(one))) {
        FinalsPlan.Stretch lease =
            due.plan()
                .withLease(Math.max(usual, budget.shortestLease(one)))
                .next(one.done(), one.yardstick());
        Task.ModelTraining task =
            new Task.ModelTraining(first + tasks.size(), one, lease.goal(), lease.total());
        open.put(task.id(), task);
        tasks.add(task);
      }
    }
    return List.copyOf(tasks);
  }

  /**
   * Ends a task. The winners' last trials enter the history only when the stage is over.
   *
   * @param nextTask the number of the first task that follows
   */
  Effects finish(SearchEvent.ModelTrained event, long nextTask) {
    Task.ModelTraining task = event.task();
    Task.ModelTraining planned = Objects.requireNonNull(open.remove(task.id()));
    Finalist before = task.finalist();
    Trial trial = event.trial().with(completed(event.report(), before));
    boolean isUntried = planner.isUntried(before);
    Finalist after =
        objectives.succeeded(trial)
            ? before.trained(trial, task.until())
            : before.restarted(
                subject.resultRules().failureIsDivergence() && !isUntried ? before.trial() : trial);
    if (untimed().filter(after::is).isPresent()) {
      planAfterTiming(after);
    } else {
      replace(after);
      if (task.until() < planned.until() && deadlines.mayEndAt(round, after.done())) {
        boolean isLate = deadlines.isPast(round, after, after.done());
        teamHasChanged = !isLate && planner.followsTeam() && models() == 1;
        isCut |= teamHasChanged || (isLate && deadlines.isWorthARound(round.goal() - after.done()));
      }
    }
    if (round.index() >= round.plan().halvings() && after.done() == 0) {
      letSecondGoFirst(after);
    }
    shortenIfOverfitted();
    List<Trial> lines = new ArrayList<>();
    if (!after.yardstick() && after.done() < round.plan().total()) {
      lines.add(stopped(trial));
    }
    List<Task> tasks = plan(nextTask);
    for (Finalist winner : result().map(TrainedModels::winners).orElse(List.of())) {
      if (winner.yardstick()) {
        lines.add(stopped(round.field().get(0).trial()));
      }
      lines.add(line(winner.trial()));
    }
    return new Effects(tasks, lines, List.of());
  }

  private void replace(Finalist model) {
    round = round.with(round.all().stream().map(one -> one.is(model) ? model : one).toList());
  }

  /** A model that has diverged gets a lower learning rate, which costs more than it leads by. */
  private void letSecondGoFirst(Finalist diverged) {
    List<Finalist> all = new ArrayList<>(round.all());
    (diverged.yardstick() ? round.yardsticks() : round.contenders())
        .filter(one -> one.bracket() == diverged.bracket())
        .limit(2)
        .filter(second -> second.restarts() < diverged.restarts())
        .findFirst()
        .ifPresent(second -> Collections.swap(all, all.indexOf(second), all.indexOf(diverged)));
    round = round.with(all);
  }

  // ---- time

  /**
   * The user's yardstick, if it must show its speed in a short lease before the candidates train.
   * It may be many times slower than they are, and must train as long.
   */
  private Optional<Finalist> untimed() {
    boolean isDue =
        open.isEmpty()
            && budget.hasTime()
            && planner.hasOwnYardstick()
            && round.all().stream()
                .allMatch(one -> one.done() == 0 && (one.yardstick() || one.restarts() == 0));
    return round
        .yardsticks()
        .findFirst()
        .filter(one -> isDue && Double.isNaN(one.secondsPerStep()));
  }

  /** The yardstick begins anew too, to get the winner's learning rates. */
  private void planAfterTiming(Finalist yardstick) {
    FinalsPlan plan = round.plan();
    double seconds = budget.spent() - plan.plannedAt() - budget.validation();
    double steps = budget.steps(List.of(yardstick.done()), models(), budget.workers());
    replace(yardstick.done() > 0 ? yardstick.timed(seconds / steps) : yardstick);
    round = planner.next(new StageRound(plan.unplanned(plan.finalists()), round.all(), -1));
  }

  /**
   * Saves the time of a round whose candidates all overfit. Winners and their yardstick get a last
   * short round, in which the learning rate falls to 0.
   */
  private void shortenIfOverfitted() {
    long reached =
        LongStream.concat(
                round.all().stream().mapToLong(Finalist::done),
                open.values().stream().mapToLong(Task.ModelTraining::until))
            .max()
            .orElseThrow();
    boolean overfits =
        round.field().stream().allMatch(one -> one.done() > 0 && one.facts().overfits());
    FinalsPlan plan = round.plan();
    long end = reached + reached / COOLING_PART;
    if (overfits
        && budget.hasTime()
        && round.endsPlan()
        && reached >= LEAST_BEFORE_OVERFITTING
        && reached > plan.goal(round.index() - 1)
        && end < plan.total()) {
      plan = plan.shortenedTo(reached);
      if (round.index() >= plan.halvings()) {
        plan = plan.plus(new FinalsPlan.Stretch(end, end), plan.plannedAt());
      }
      round = new StageRound(plan, round.all(), round.index());
    }
  }

  /** Whether a lease that has come so far should end now, because the time would not suffice. */
  public boolean isOverdue(Task.ModelTraining task, long minibatches) {
    return deadlines.mayEndAt(round, minibatches)
        && deadlines.isWorthARound(task.until() - minibatches)
        && minibatches >= round.furthest()
        && (isCut || deadlines.isPast(round, task.finalist(), minibatches));
  }

  public double stepsLeft(int workers) {
    return planner.stepsLeft(round, workers);
  }

  // ---- the lines of the history

  private Trial stopped(Trial trial) {
    return trial.with(line(trial).result().asLast());
  }

  /** Adds the numbers that a lease does not measure again. */
  private Report completed(Report report, Finalist before) {
    List<Report.NamedNumber> numbers = new ArrayList<>(report.numbers());
    Report earlier = before.trial().result();
    Stream<Report.NamedNumber> lasting =
        planner.triesSettings(before) && before.done() > 0
            ? earlier.numbers().stream().filter(one -> !one.name().equals(objectives.main().name()))
            : tradeOffs(earlier).filter(any -> !before.yardstick());
    lasting.filter(one -> !report.numbersByName().containsKey(one.name())).forEach(numbers::add);
    return report.withNumbers(numbers);
  }

  /** What a model's earlier results say about its further objectives and its constraints. */
  public List<Report.NamedNumber> costsOf(Finalist model) {
    return tradeOffs(model.trial().result()).filter(one -> Double.isFinite(one.value())).toList();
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
    Report line = new Report(all.reward(), numbers, all.failure(), false, position().round() - 1);
    return trial.with(all.course().map(line::with).orElse(line));
  }

  // ---- the state

  /** Empty until the stage is over, and if all candidates have given up. */
  public Optional<TrainedModels> result() {
    return !open.isEmpty() || round.field().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new TrainedModels(
                winners(), yardstick(), round.plan(), round.all(), planner.origins(round.all())));
  }

  /** Says why a finished search has no winner although it should have finals. */
  public Optional<String> whyNoWinner(List<Trial> candidates) {
    if (subject.finals().isEmpty() || result().isPresent()) {
      return Optional.empty();
    }
    if (hasBegun()) {
      return Optional.of("each training has diverged or failed, so there is no trained model");
    }
    return candidates.stream().map(Trial::result).anyMatch(objectives::accepts)
        ? Optional.empty()
        : Optional.of(
            "no final candidate meets the constraints, so none is trained. Search with wider bounds or more epochs");
  }

  private Optional<Finalist> yardstick() {
    return Stream.concat(round.yardsticks(), winners().stream().filter(planner::standsForYardstick))
        .findFirst();
  }

  private List<Finalist> winners() {
    Comparator<Finalist> bestFirst = Comparator.comparing(Finalist::trial, objectives.bestFirst());
    List<Finalist> winners = round.field().stream().sorted(bestFirst).toList();
    return round
        .yardsticks()
        .findFirst()
        .filter(planner::mayWin)
        .filter(one -> bestFirst.compare(one, winners.get(0)) < 0)
        .map(List::of)
        .orElse(winners);
  }

  /** The number of models that train in this round. */
  public int models() {
    return round.models();
  }

  public Position position() {
    FinalsPlan plan = round.plan();
    return new Position(
        Math.min(round.index(), plan.halvings()) + 1,
        plan.halvings() + 1,
        round.index() < plan.halvings() ? round.goal() : plan.total());
  }

  @Override
  public List<Task.ModelTraining> openTasks() {
    return List.copyOf(open.values());
  }

  /** The best of the latest results. The yardstick counts only until a candidate has one. */
  public Optional<Trial> leader() {
    return round.all().stream()
        .filter(one -> one.done() > 0)
        .min(
            Comparator.comparing(Finalist::yardstick)
                .thenComparing(Finalist::trial, objectives.bestFirst()))
        .map(Finalist::trial);
  }

  /** Counts minibatches. */
  @Override
  public Count count() {
    int total = (int) Math.min(Integer.MAX_VALUE, round.plan().minibatches());
    return new Count(
        (int) Math.min(total, round.all().stream().mapToLong(Finalist::done).sum()), total);
  }

  public Snapshot snapshot() {
    return new Snapshot(round.plan(), round.all(), openTasks(), round.index());
  }

  /**
   * Finals keep the plan with which they began, but can be turned off until the winner is trained.
   */
  public boolean continues(Snapshot saved) {
    return subject.finals().isPresent()
        || saved.open().stream().allMatch(task -> task.finalist().yardstick());
  }

  /** Gives a stage that has not begun a state. */
  public void restore(Snapshot snapshot) {
    round = new StageRound(snapshot.plan(), snapshot.all(), snapshot.round());
    snapshot.open().forEach(task -> open.put(task.id(), task));
  }
}
