package org.actornas.protocol.trial;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.work.Report;

/**
 * What a search wants. Only this class and its {@link Ranking} say which trial is better.
 *
 * @param main the number that decides
 * @param span which trials can be compared
 * @param others further objectives, which make the result a {@linkplain Ranking#front front}
 */
public record Objectives(
    Objective main, Span span, List<Objective> others, List<Constraint> constraints) {
  /** The highest reward of the whole search. */
  public static final Objectives REWARD = new Objectives(Objective.REWARD, Span.SEARCH);

  private static final List<Phase> STAGES =
      List.of(Phase.CONTROLLER, Phase.RETRAINING, Phase.DERIVATION, Phase.FINALS);

  /** The lowest perplexity with shared weights. */
  public static final Objectives PERPLEXITY = new Objectives(Objective.PERPLEXITY, Span.STAGE);

  /** The trials whose values can be compared. */
  public enum Span implements Labelled {
    /** All trials. The repeats of an architecture count by their mean. */
    SEARCH,
    /**
     * Those of one stage of one epoch, because shared weights change and each stage uses other
     * data. An architecture counts by its best trial.
     */
    STAGE
  }

  public Objectives {
    others = List.copyOf(others);
    constraints = List.copyOf(constraints);
  }

  /** One objective without constraints. */
  public Objectives(Objective main, Span span) {
    this(main, span, List.of(), List.of());
  }

  /** Whether the values of any two trials of a search can be compared. */
  public boolean comparesAllTrials() {
    return span == Span.SEARCH;
  }

  /** The main objective and the others. */
  public List<Objective> all() {
    return Stream.concat(Stream.of(main), others.stream()).toList();
  }

  /** The names of the objectives, and then of the other numbers that have a constraint. */
  public List<String> names() {
    return Stream.concat(
            all().stream().map(Objective::name), constraints.stream().map(Constraint::name))
        .distinct()
        .toList();
  }

  /** The {@link #names} for which a report has no number. */
  public List<String> missingIn(Report report) {
    return Stream.concat(
            all().stream().filter(one -> Double.isNaN(one.of(report))).map(Objective::name),
            constraints.stream().filter(one -> Double.isNaN(one.of(report))).map(Constraint::name))
        .distinct()
        .toList();
  }

  /** Gives a report from elsewhere the reward of the main objective. */
  public Report rewarded(Report report) {
    return report.rewarded(-main.cost(main.of(report)));
  }

  /** Whether there are further objectives or constraints. */
  public boolean hasTradeOffs() {
    return !others.isEmpty() || !constraints.isEmpty();
  }

  /** The cost of each objective; infinite if the report has no finite value. */
  public double[] costs(Report report) {
    return all().stream()
        .mapToDouble(one -> one.cost(one.of(report)))
        .map(cost -> Double.isFinite(cost) ? cost : Double.POSITIVE_INFINITY)
        .toArray();
  }

  /** How far a report is from meeting the constraints; 0 if it meets all. */
  public double violation(Report report) {
    double sum = 0;
    for (Constraint constraint : constraints) {
      sum += constraint.violation(constraint.of(report));
    }
    return sum;
  }

  public Merit merit(Report report) {
    return new Merit(report.progress(), violation(report), costs(report));
  }

  /** Whether a report is complete and meets all constraints. */
  public boolean accepts(Report report) {
    return report.isComplete() && violation(report) == 0;
  }

  /**
   * Whether a training keeps its earlier weights. They must be better in the main objective and
   * worse in nothing, so that a noisy time cannot choose an untrained model.
   */
  public boolean keepsEarlier(Report earlier, Report later) {
    return main.isBetter(main.of(earlier), main.of(later))
        && dominates(costs(earlier), costs(later))
        && violation(earlier) <= violation(later);
  }

  /** Whether some costs are nowhere higher than others, and somewhere lower. */
  public static boolean dominates(double[] one, double[] other) {
    boolean isLower = false;
    for (int i = 0; i < one.length; i++) {
      if (one[i] > other[i]) {
        return false;
      }
      isLower |= one[i] < other[i];
    }
    return isLower;
  }

  /** The value of the main objective; NaN if the trial has none. */
  public double of(Trial trial) {
    return main.of(trial.result());
  }

  /** Whether a trial has a finite value, even if it was stopped early. */
  public boolean succeeded(Trial trial) {
    return Double.isFinite(of(trial));
  }

  /** Whether a trial's value still holds when the search has ended. */
  public boolean isResult(Trial trial) {
    return comparesAllTrials() || trial.stage() != Phase.CONTROLLER;
  }

  /**
   * Orders single trials: complete ones, stopped ones, failed ones, each by how far they miss the
   * constraints and then by their values.
   */
  public Comparator<Trial> bestFirst() {
    return Comparator.comparingInt((Trial trial) -> -trial.result().progress())
        .thenComparingDouble(
            trial -> succeeded(trial) ? violation(trial.result()) : Double.POSITIVE_INFINITY)
        .thenComparingDouble(this::cost)
        .thenComparing(trial -> costs(trial.result()), Arrays::compare)
        .thenComparingDouble(trial -> -trial.reward())
        .thenComparingLong(Trial::step);
  }

  /** The cost of a trial; infinite if it has no finite value. */
  public double cost(Trial trial) {
    return succeeded(trial) ? main.cost(of(trial)) : Double.POSITIVE_INFINITY;
  }

  /** Ranks the architectures of trials that can be compared. */
  public Ranking rank(List<Trial> trials) {
    Ranking ranking = new Ranking(this);
    trials.forEach(ranking::add);
    return ranking;
  }

  /** Divides a history into groups of trials that can be compared, in the order of the history. */
  public List<List<Trial>> groups(List<Trial> history) {
    return List.copyOf(
        history.stream().collect(groupingBy(this::group, LinkedHashMap::new, toList())).values());
  }

  /** The number of a trial's group. Groups with higher numbers say more about the result. */
  int group(Trial trial) {
    return comparesAllTrials() ? 0 : trial.epoch() * STAGES.size() + STAGES.indexOf(trial.stage());
  }

  /**
   * Returns the trials among which the best one of a search is found. If not all can be compared,
   * these are the trials of finals with a winner, or else the final candidates, or else the trials
   * of the latest epoch.
   *
   * @param epochs the number of finished epochs. More epochs outdate earlier candidates
   */
  public List<Trial> deciding(List<Trial> history, int epochs) {
    if (comparesAllTrials() || history.isEmpty()) {
      return history;
    }
    int last = history.get(history.size() - 1).epoch();
    List<Trial> latest = history.stream().filter(trial -> trial.epoch() == last).toList();
    boolean hasWinner = latest.stream().anyMatch(this::isWinner);
    Phase stage = hasWinner ? Phase.FINALS : Phase.DERIVATION;
    List<Trial> candidates = latest.stream().filter(trial -> trial.stage() == stage).toList();
    return candidates.isEmpty() || last < epochs ? latest : candidates;
  }

  /** Whether a trial is the result of the finals. */
  public boolean isWinner(Trial trial) {
    return trial.stage() == Phase.FINALS && trial.result().isComplete();
  }
}
