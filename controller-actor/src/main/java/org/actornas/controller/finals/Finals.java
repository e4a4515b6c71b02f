package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StartingPoint;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Selection;

/**
 * Trains the best candidates from scratch in successive halving, as a {@link FinalsPlan} says. A
 * round ends when all its finalists have reached its goal, so the order of their results does not
 * matter. Along a front, each of the {@link Brackets} has a winner.
 *
 * <p>A finalist that diverges starts again. If it has to give up, the best one that was dropped
 * takes its place. A lower learning rate costs more than the winner leads by, so in the last round
 * the second gets its turn first.
 */
public final class Finals {

  /** Marks the settings of a search's identity that are fixed only during the finals. */
  public static final String SETTING = "the finals' ";

  private final Objectives objectives;
  private final FinalsPace pace;
  private FinalsPlan plan;

  /** The candidates, best first as of the last round, and then the yardsticks in the same order. */
  private final List<Finalist> all;

  private final Map<Long, Task.ModelTraining> open = new LinkedHashMap<>();
  private int round;

  /**
   * The end of finals that have a winner.
   *
   * @param winners the winner of each bracket, the best first. The {@linkplain Selection#yardstick
   *     yardstick} may be the winner
   * @param yardstick empty if there is none, or if it diverged each time
   * @param plan the rounds as they took place
   * @param all every model that took part
   */
  public record Result(
      List<Finalist> winners, Optional<Finalist> yardstick, FinalsPlan plan, List<Finalist> all) {
    public Finalist winner() {
      return winners.get(0);
    }

    /** The folder of a finalist's model within the run; empty if it is not trained to the end. */
    public String folder(Finalist one) {
      int place = winners.indexOf(one);
      return place < 0 ? "" : place == 0 ? RunFile.BEST.toString() : RunFile.frontModel(place + 1);
    }

    private FinalsResult.Entrant entrant(Finalist one, Objective main, List<StartingPoint> starts) {
      return new FinalsResult.Entrant(
          one.trial().architecture().text(),
          starts.stream()
              .filter(start -> start.architecture().equals(one.trial().architecture()))
              .map(StartingPoint::name)
              .findFirst()
              .orElse(""),
          one.bracket(),
          folder(one),
          one.done(),
          withMain(one, main),
          one.leader().orElse(Double.NaN));
    }

    /** A reward is not among the numbers of its report. */
    private static Map<String, Double> withMain(Finalist one, Objective main) {
      Map<String, Double> numbers = one.trial().result().numbersByName();
      numbers.putIfAbsent(main.name(), main.of(one.trial().result()));
      return numbers;
    }

    public FinalsResult numbers(Objective main, List<StartingPoint> starts) {
      Finalist winner = winner();
      return new FinalsResult(
          plan.contenders(0),
          winner.done(),
          winner.trial().result().numbersByName(),
          yardstick.map(one -> withMain(one, main)).orElse(Map.of()),
          all.stream()
              .filter(one -> one.variant().isPresent() && (one.done() > 0 || one.restarts() > 0))
              .map(
                  one ->
                      new FinalsResult.Model(
                          one.yardstick() ? "" : one.trial().architecture().text(),
                          one.yardstick(),
                          one.done(),
                          one.trial().result().numbersByName()))
              .toList(),
          all.stream()
              .filter(one -> one.variant().isEmpty() && !one.yardstick())
              .map(one -> entrant(one, main, starts))
              .toList());
    }
  }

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
                  byBracket(all.stream().filter(one -> !one.yardstick())).stream()
                      .map(List::size)
                      .toList());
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
   * @param starts the architectures that enter whatever their rank is. Each is a candidate or its
   *     beginning
   * @param yardstick the candidate with which the user wants the result compared
   */
  static Optional<Finals> among(
      List<Trial> scored,
      List<Architecture> starts,
      Optional<Architecture> yardstick,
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
    Set<Architecture> wanted = new HashSet<>(starts);
    List<Trial> given =
        objectives.rank(scored).all().stream()
            .map(Ranking.Entry::trial)
            .filter(trial -> !trial.result().hasFailed())
            .filter(trial -> objectives.violation(trial.result()) == 0)
            .flatMap(trial -> starts.stream().map(start -> trial.shortened(start.size())))
            .filter(trial -> wanted.remove(trial.architecture()))
            .toList();
    List<Trial> found =
        ranked.stream().filter(trial -> !starts.contains(trial.architecture())).toList();
    Optional<Trial> own =
        scored.stream()
            .filter(trial -> yardstick.equals(Optional.of(trial.architecture())))
            .findFirst();
    // a resume may name a yardstick after the candidates were sampled
    FinalsPlan plan = yardstick.isPresent() && own.isEmpty() ? usual.withYardstick(false) : usual;
    Brackets brackets = Brackets.of(pace.front(), ranked, objectives);
    return Optional.of(
        new Finals(objectives, pace, FinalsField.of(given, found, own, brackets, plan, pace)));
  }

  private static Collection<List<Finalist>> byBracket(Stream<Finalist> finalists) {
    return finalists
        .collect(Collectors.groupingBy(Finalist::bracket, TreeMap::new, Collectors.toList()))
        .values();
  }

  /**
   * Creates the tasks that have become due.
   *
   * @param first the number of the first task
   */
  List<Task> plan(long first) {
    if (open.isEmpty() && plan.goal(round) < plan.total() && behind().isEmpty()) {
      all.sort(
          Comparator.comparing(Finalist::yardstick)
              .thenComparingLong(one -> -one.done())
              .thenComparing(one -> selection().charged(one.trial()), objectives.bestFirst()));
      for (List<Finalist> rivals : byBracket(field().stream())) {
        double best = objectives.of(rivals.get(0).trial());
        all.replaceAll(one -> rivals.contains(one) ? one.ledBy(best) : one);
      }
      round++;
      if (round == plan.rounds().size()) {
        plan = pace.extend(plan);
      }
    }
    List<Task> tasks = new ArrayList<>();
    for (Finalist one : behind()) {
      if (open.values().stream().noneMatch(task -> task.finalist().is(one))) {
        FinalsPlan.Stretch lease =
            plan.withLease(pace.lease(plan)).next(one.done(), one.yardstick());
        Task.ModelTraining task =
            new Task.ModelTraining(first + tasks.size(), one, lease.goal(), lease.total());
        open.put(task.id(), task);
        tasks.add(task);
      }
    }
    return tasks;
  }

  /** The candidates that take part in this round. */
  private List<Finalist> field() {
    return byBracket(contenders()).stream()
        .flatMap(rivals -> rivals.stream().limit(plan.field(round)))
        .toList();
  }

  private Stream<Finalist> contenders() {
    return all.stream().filter(one -> !one.yardstick() && !one.hasGivenUp());
  }

  private Stream<Finalist> yardsticks() {
    return all.stream().filter(one -> one.yardstick() && !one.hasGivenUp());
  }

  /** Those that have not reached the goal of this round. */
  private List<Finalist> behind() {
    int rivals = field().isEmpty() ? 0 : plan.yardsticksIn(round);
    return Stream.concat(field().stream(), yardsticks().limit(rivals))
        .filter(one -> one.done() < plan.goal(round))
        .toList();
  }

  /** The number of models in this round, whether or not they have reached its goal. */
  int models() {
    return plan.contenders(round) + plan.yardsticksIn(round);
  }

  boolean isOpen(long taskId) {
    return open.containsKey(taskId);
  }

  /**
   * Ends a task. The winners' last trials enter the history only when the finals are over.
   *
   * @param nextTask the number of the first task that follows
   */
  Effects finish(SearchEvent.ModelTrained event, long nextTask) {
    return finish(event, nextTask, false);
  }

  /**
   * Ends a task.
   *
   * @param failsIfDiverged whether a failed report means divergence, as that of a program does
   */
  Effects finish(SearchEvent.ModelTrained event, long nextTask, boolean failsIfDiverged) {
    Task.ModelTraining task = Objects.requireNonNull(open.remove(event.task().id()));
    Finalist before = task.finalist();
    Trial earlier = before.trial();
    Trial trial = event.trial().with(completed(event.report(), before));
    Finalist after =
        objectives.succeeded(trial)
            ? before.trained(trial, task.until())
            : before.restarted(failsIfDiverged ? earlier : trial);
    all.replaceAll(one -> one.is(after) ? after : one);
    if (round >= plan.halvings() && after.done() == 0) {
      (after.yardstick() ? yardsticks() : contenders())
          .filter(one -> one.bracket() == after.bracket())
          .limit(2)
          .filter(second -> second.restarts() < after.restarts())
          .findFirst()
          .ifPresent(second -> Collections.swap(all, all.indexOf(second), all.indexOf(after)));
    }

    List<Trial> lines = new ArrayList<>();
    if (!after.yardstick() && after.done() < plan.total()) {
      lines.add(stopped(trial));
    }
    List<Task> tasks = plan(nextTask);
    for (Finalist winner : result().map(Result::winners).orElse(List.of())) {
      if (winner.yardstick()) {
        lines.add(stopped(field().get(0).trial()));
      }
      lines.add(line(winner.trial()));
    }
    return new Effects(tasks, lines, List.of());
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

  /** Empty until the finals are over, and if all candidates have given up. */
  Optional<Result> result() {
    List<Finalist> winners =
        field().stream()
            .sorted(Comparator.comparing(Finalist::trial, objectives.bestFirst()))
            .toList();
    if (!open.isEmpty() || winners.isEmpty()) {
      return Optional.empty();
    }
    Optional<Finalist> yardstick = yardsticks().findFirst();
    List<Finalist> best =
        yardstick
            .filter(one -> selection().yardstick().equals(Optional.of(one.trial().architecture())))
            .filter(one -> objectives.bestFirst().compare(one.trial(), winners.get(0).trial()) < 0)
            .map(List::of)
            .orElse(winners);
    return Optional.of(new Result(best, yardstick, plan, List.copyOf(all)));
  }

  private Selection selection() {
    return pace.variants().selection();
  }

  List<Task.ModelTraining> openTasks() {
    return List.copyOf(open.values());
  }

  Position position() {
    return new Position(
        Math.min(round, plan.halvings()) + 1,
        plan.halvings() + 1,
        round < plan.halvings() ? plan.goal(round) : plan.total());
  }

  List<StagesLeft.Round> roundsLeft() {
    List<Long> lacking = behind().stream().map(one -> plan.goal(round) - one.done()).toList();
    return Stream.concat(
            Stream.of(new StagesLeft.Round(models(), lacking)),
            StagesLeft.rounds(plan, round + 1).stream())
        .toList();
  }

  /** The best of the latest results. The yardstick counts only until a candidate has one. */
  Optional<Trial> leader() {
    return all.stream()
        .filter(one -> one.done() > 0)
        .min(
            Comparator.comparing(Finalist::yardstick)
                .thenComparing(Finalist::trial, objectives.bestFirst()))
        .map(Finalist::trial);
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
