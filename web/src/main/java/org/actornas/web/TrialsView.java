package org.actornas.web;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.TrialState;
import org.jspecify.annotations.Nullable;

/**
 * The trials of a run that can be compared, as points for charts.
 *
 * @param candidates whether they are the final candidates
 * @param front the lines on the Pareto front, in the order of the main objective
 * @param best the lines at which the best value of the requested objective changed
 */
record TrialsView(boolean candidates, List<Dot> trials, List<Integer> front, List<Lead> best) {

  /**
   * A trial.
   *
   * @param ended the end in milliseconds since 1970; null if unknown
   * @param values the value of each objective. Repeats have their mean
   * @param choices the {@link #coordinate} of each decision; NaN if it is inactive
   */
  record Dot(
      int line,
      long step,
      String state,
      @Nullable Long ended,
      List<Double> values,
      List<Double> choices) {}

  record Lead(int line, double value) {}

  static TrialsView of(RunSnapshot record, Objective objective) {
    Objectives shown = record.shown();
    Map<Integer, Trial> trials = comparable(record);
    List<Objective> all = shown.all();
    return new TrialsView(
        trials.values().stream().anyMatch(trial -> trial.stage() == Phase.DERIVATION),
        trials.entrySet().stream()
            .map(one -> dot(one.getKey(), one.getValue(), all, record))
            .toList(),
        shown.others().isEmpty() ? List.of() : front(record),
        leads(trials, new Objectives(objective, shown.span(), List.of(), shown.constraints())));
  }

  /**
   * Returns the trials by their lines. With shared weights, these are only the final candidates, or
   * else the trials of the latest epoch.
   */
  private static Map<Integer, Trial> comparable(RunSnapshot record) {
    List<Trial> history = record.history();
    boolean isWhole = record.ranksAllTrials();
    Phase stage = record.candidates().findAny().isPresent() ? Phase.DERIVATION : Phase.CONTROLLER;
    int epoch = history.isEmpty() ? 0 : history.get(history.size() - 1).epoch();
    Map<Integer, Trial> trials = new LinkedHashMap<>();
    for (int i = 0; i < history.size(); i++) {
      Trial trial = history.get(i);
      if (isWhole || (trial.stage() == stage && trial.epoch() == epoch)) {
        trials.put(i + 1, trial);
      }
    }
    return trials;
  }

  /** Returns one line for each architecture on the Pareto front. */
  static List<Integer> front(RunSnapshot record) {
    Map<Integer, Trial> trials = comparable(record);
    Ranking ranking =
        record.ranksAllTrials()
            ? record.ranking()
            : record.objectives().rank(List.copyOf(trials.values()));
    List<Trial> front = ranking.front().stream().map(Ranking.Entry::trial).toList();
    Set<Architecture> members = front.stream().map(Trial::architecture).collect(Collectors.toSet());
    Map<Trial, Integer> lines = new HashMap<>();
    trials.forEach(
        (line, trial) -> {
          if (members.contains(trial.architecture())) {
            lines.putIfAbsent(trial.with(TrialState.ranked(trial, record)), line);
          }
        });
    return front.stream().map(trial -> Objects.requireNonNull(lines.get(trial))).toList();
  }

  private static List<Lead> leads(Map<Integer, Trial> trials, Objectives objectives) {
    Ranking soFar = new Ranking(objectives);
    List<Lead> leads = new ArrayList<>();
    double best = Double.NaN;
    boolean hasRepeats =
        trials.values().stream().map(Trial::architecture).distinct().count() < trials.size();
    for (Map.Entry<Integer, Trial> trial : trials.entrySet()) {
      Trial next = trial.getValue();
      // Ranking is slow. Without repeats, the best never worsens, so a worse trial never leads.
      if (!hasRepeats && objectives.cost(next) >= objectives.main().cost(best)) {
        continue;
      }
      var _ = soFar.add(next);
      if (Double.compare(best, soFar.bestValue()) != 0) {
        best = soFar.bestValue();
        leads.add(new Lead(trial.getKey(), best));
      }
    }
    return leads;
  }

  private static Dot dot(int line, Trial trial, List<Objective> objectives, RunSnapshot record) {
    SearchSpace space = record.problem().space();
    Report ranked = TrialState.ranked(trial, record);
    int[] levels = trial.architecture().decisions();
    boolean[] active = space.active(levels);
    return new Dot(
        line,
        trial.step(),
        TrialState.of(trial, record).label(),
        trial
            .result()
            .timing()
            .map(one -> one.startMillis() + Math.round(1000 * one.seconds()))
            .orElse(null),
        objectives.stream().map(objective -> objective.of(ranked)).toList(),
        IntStream.range(0, levels.length)
            .mapToObj(i -> active[i] ? coordinate(space.levels(i), levels[i]) : Double.NaN)
            .toList());
  }

  /** The value in a range, or the index of a listed choice. */
  private static double coordinate(Levels levels, int level) {
    return levels instanceof NumberRange range ? range.number(level).doubleValue() : level;
  }
}
