package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalsPlan;

/**
 * Trains the best candidates from scratch in successive halving, as a {@link FinalsPlan} says. A
 * round ends when all its finalists have reached its goal, so the winner depends neither on the
 * number of workers nor on their speed.
 *
 * <p>A finalist that diverges starts again. If it has to give up, the best one that was dropped
 * takes its place. A lower learning rate costs more than the winner leads by, so in the last round
 * the second gets its turn first.
 */
public final class Finals {

  /** Marks the settings of a search's identity that are fixed only during the finals. */
  public static final String SETTING = "the finals' ";

  /** Finalists should differ in at least this share of their decisions. */
  private static final double DIVERSITY = 0.25;

  private final Objectives objectives;
  private final FinalsPace pace;
  private FinalsPlan plan;

  /** The candidates, best first as of the last round, and then the yardstick. */
  private final List<Finalist> all;

  private final Map<Long, Task.ScratchTraining> open = new LinkedHashMap<>();
  private int round;

  /**
   * The end of finals that have a winner.
   *
   * @param yardstick empty if there is none, or if it diverged each time
   * @param plan the rounds as they took place
   */
  public record Result(Finalist winner, Optional<Finalist> yardstick, FinalsPlan plan) {
    public FinalsResult numbers() {
      return new FinalsResult(
          plan.finalists(),
          winner.done(),
          winner.trial().result().numbersByName(),
          yardstick.map(one -> one.trial().result().numbersByName()).orElse(Map.of()));
    }
  }

  /**
   * The round that is under way.
   *
   * @param round counts from 1
   * @param goal the minibatches that a finalist has at its end
   */
  record Position(int round, int rounds, long goal) {}

  /** The state for a checkpoint. */
  record Snapshot(FinalsPlan plan, List<Finalist> all, List<Task.ScratchTraining> open, int round) {
    Snapshot {
      plan = plan.withYardstick(all.stream().anyMatch(Finalist::yardstick));
    }

    /** Whether a saved state is older than the latest one of its finalist. */
    boolean outdates(String state) {
      return all.stream()
          .anyMatch(
              one -> {
                String training = one.prefix() + one.restarts() + "-";
                String rest = state.startsWith(training) ? state.substring(training.length()) : "";
                return rest.matches("\\d{1,18}") && Long.parseLong(rest) < one.done();
              });
    }
  }

  Finals(Objectives objectives, FinalsPace pace, Snapshot snapshot) {
    this.pace = pace;
    this.objectives = objectives;
    this.plan = snapshot.plan();
    this.all = new ArrayList<>(snapshot.all());
    this.round = snapshot.round();
    snapshot.open().forEach(task -> open.put(task.id(), task));
  }

  /**
   * Chooses the finalists. Returns nothing if no candidate has a value and meets the constraints.
   *
   * @param starts the architectures that enter whatever their rank is
   */
  static Optional<Finals> among(
      List<Trial> scored,
      List<Architecture> starts,
      Objectives objectives,
      FinalsPlan usual,
      FinalsPace pace) {
    List<Trial> ranked =
        objectives.rank(scored).best(Integer.MAX_VALUE).stream()
            .map(Ranking.Entry::trial)
            .filter(trial -> objectives.violation(trial.result()) == 0)
            .toList();
    if (ranked.isEmpty()) {
      return Optional.empty();
    }
    List<Trial> given =
        objectives.rank(scored).all().stream()
            .map(Ranking.Entry::trial)
            .filter(trial -> starts.contains(trial.architecture()) && !trial.result().hasFailed())
            .filter(trial -> objectives.violation(trial.result()) == 0)
            .toList();
    List<Trial> found =
        ranked.stream().filter(trial -> !starts.contains(trial.architecture())).toList();
    FinalsPlan plan =
        pace.begin(usual, given.size() + Math.min(1, found.size()), given.size() + found.size());
    List<Finalist> all = new ArrayList<>();
    Stream.concat(given.stream(), diverse(found, plan.finalists() - given.size()).stream())
        .forEach(trial -> all.add(new Finalist(trial, false, 0, 0)));
    if (plan.yardstick()) {
      all.add(new Finalist(ranked.get(0), true, 0, 0));
    }
    return Optional.of(new Finals(objectives, pace, new Snapshot(plan, all, List.of(), 0)));
  }

  /** Takes the best candidates. One that is like a better one only fills a place that is left. */
  private static List<Trial> diverse(List<Trial> ranked, int count) {
    List<Trial> chosen = new ArrayList<>();
    for (Trial one : ranked) {
      if (chosen.size() < count
          && chosen.stream().allMatch(other -> differ(one.architecture(), other.architecture()))) {
        chosen.add(one);
      }
    }
    return Stream.concat(chosen.stream(), ranked.stream()).distinct().limit(count).toList();
  }

  private static boolean differ(Architecture a, Architecture b) {
    return IntStream.range(0, a.size()).filter(i -> a.decision(i) != b.decision(i)).count()
        >= DIVERSITY * a.size();
  }

  /**
   * Creates the tasks that have become due.
   *
   * @param first the number of the first task
   */
  List<Task> plan(long first) {
    if (open.isEmpty() && plan.goal(round) < plan.total() && behind().isEmpty()) {
      all.subList(0, plan.finalists())
          .sort(
              Comparator.comparingLong((Finalist one) -> -one.done())
                  .thenComparing(Finalist::trial, objectives.bestFirst()));
      round++;
      if (round == plan.rounds().size()) {
        plan = pace.extend(plan);
      }
    }
    List<Task> tasks = new ArrayList<>();
    for (Finalist one : behind()) {
      if (open.values().stream().noneMatch(task -> task.finalist().number() == one.number())) {
        FinalsPlan.Stretch lease = plan.next(one.done(), one.yardstick());
        Task.ScratchTraining task =
            new Task.ScratchTraining(first + tasks.size(), one, lease.goal(), lease.total());
        open.put(task.id(), task);
        tasks.add(task);
      }
    }
    return tasks;
  }

  /** The candidates that take part in this round. */
  private List<Finalist> field() {
    return contenders().limit(plan.field(round)).toList();
  }

  private Stream<Finalist> contenders() {
    return all.stream().filter(one -> !one.yardstick() && !one.hasGivenUp());
  }

  private Optional<Finalist> yardstick() {
    return all.stream().filter(one -> one.yardstick() && !one.hasGivenUp()).findFirst();
  }

  /** Those that have not reached the goal of this round. */
  private List<Finalist> behind() {
    boolean compares = round >= plan.halvings() && !field().isEmpty();
    return Stream.concat(field().stream(), yardstick().filter(any -> compares).stream())
        .filter(one -> one.done() < plan.goal(round))
        .toList();
  }

  boolean isOpen(long taskId) {
    return open.containsKey(taskId);
  }

  /**
   * Ends a task. The winner's last trial enters the history only when the finals are over.
   *
   * @param nextTask the number of the first task that follows
   */
  Effects finish(SearchEvent.TrainedFromScratch event, long nextTask) {
    return finish(event, nextTask, false);
  }

  /**
   * Ends a task.
   *
   * @param failsIfDiverged whether a failed report means divergence, as that of a program does
   */
  Effects finish(SearchEvent.TrainedFromScratch event, long nextTask, boolean failsIfDiverged) {
    Task.ScratchTraining task = Objects.requireNonNull(open.remove(event.task().id()));
    Finalist before = task.finalist();
    Trial earlier = before.trial();
    Trial trial =
        before.yardstick()
            ? event.trial()
            : event.trial().with(completed(event.report(), earlier.result()));
    Finalist after =
        objectives.succeeded(trial)
            ? new Finalist(trial, before.yardstick(), before.restarts(), task.until())
            : new Finalist(
                failsIfDiverged ? earlier : trial, before.yardstick(), before.restarts() + 1, 0);
    all.replaceAll(one -> one.number() == after.number() ? after : one);
    if (round >= plan.halvings() && !after.yardstick() && after.done() == 0) {
      contenders()
          .limit(2)
          .filter(second -> second.restarts() < after.restarts())
          .findFirst()
          .ifPresent(second -> Collections.swap(all, all.indexOf(second), all.indexOf(after)));
    }

    List<Trial> lines = new ArrayList<>();
    if (!after.yardstick() && after.done() < plan.total()) {
      lines.add(trial.with(line(trial).result().asLast()));
    }
    List<Task> tasks = plan(nextTask);
    result().ifPresent(result -> lines.add(line(result.winner().trial())));
    return new Effects(tasks, lines, List.of());
  }

  /** Adds the further objectives and constraints that training does not measure again. */
  private Report completed(Report report, Report earlier) {
    List<Report.NamedNumber> numbers = new ArrayList<>(report.numbers());
    tradeOffs(earlier)
        .filter(one -> !report.numbersByName().containsKey(one.name()))
        .forEach(numbers::add);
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
    return trial.with(
        new Report(all.reward(), numbers, all.failure(), false, Math.min(round, plan.halvings())));
  }

  /** Empty until the finals are over, and if all candidates have given up. */
  Optional<Result> result() {
    return field().stream()
        .findFirst()
        .filter(any -> open.isEmpty())
        .map(winner -> new Result(winner, yardstick(), plan));
  }

  List<Task.ScratchTraining> openTasks() {
    return List.copyOf(open.values());
  }

  Position position() {
    return new Position(
        Math.min(round, plan.halvings()) + 1,
        plan.halvings() + 1,
        round < plan.halvings() ? plan.goal(round) : plan.total());
  }

  /** The planned minibatches. */
  int total() {
    return (int) Math.min(Integer.MAX_VALUE, plan.minibatches());
  }

  /** The minibatches that are done. */
  int done() {
    return (int) Math.min(total(), all.stream().mapToLong(Finalist::done).sum());
  }

  Snapshot snapshot() {
    return new Snapshot(plan, List.copyOf(all), openTasks(), round);
  }
}
