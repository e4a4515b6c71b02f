package org.actornas.runs;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.report.figure.Csv;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/** Writes trials as CSV, with their choices and numbers by name. docs/files.md has the columns. */
public final class TrialsCsv {
  /** Always writes the milliseconds, because pandas expects one format in a column. */
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private final RunSnapshot run;
  private final List<Trial> trials;
  private final Map<String, List<String>> columns = new LinkedHashMap<>();

  private TrialsCsv(RunSnapshot run, List<Trial> trials) {
    this.run = run;
    this.trials = trials;
  }

  /** Returns a header, and a row for each line of the history. */
  public static String of(RunSnapshot run) {
    TrialsCsv csv = new TrialsCsv(run, run.history());
    csv.addPosition();
    csv.addOutcome();
    csv.addValues();
    return csv.text();
  }

  /**
   * Returns a header, and a row for each architecture of the front. Repeats count by their mean.
   */
  public static String ofFront(RunSnapshot run) {
    TrialsCsv csv = new TrialsCsv(run, run.front().stream().map(Ranking.Entry::trial).toList());
    csv.addPosition();
    csv.addValues();
    return csv.text();
  }

  private void addPosition() {
    add("trial", Trial::step);
    if (!run.ranksAllTrials()) {
      add("stage", trial -> trial.stage().label());
      add("epoch", Trial::epoch);
    }
    run.presentation()
        .notation()
        .ifPresent(
            notation -> add(run.presentation().noun(), notation.compose(Trial::architecture)));
  }

  private void addOutcome() {
    Objectives objectives = run.objectives();
    add("state", trial -> state(TrialState.of(trial, run)));
    if (!objectives.constraints().isEmpty()) {
      add("feasible", trial -> TrialState.of(trial, run) == TrialState.COMPLETE);
    }
    if (!objectives.others().isEmpty()) {
      Set<Architecture> front =
          run.front().stream().map(Ranking.Entry::architecture).collect(Collectors.toSet());
      Set<Trial.Position> candidates =
          run.candidates().map(Trial::position).collect(Collectors.toSet());
      add(
          "pareto",
          trial ->
              front.contains(trial.architecture())
                  && trial.result().isComplete()
                  && (run.ranksAllTrials() || candidates.contains(trial.position())));
    }
    add(
        "started",
        trial ->
            trial
                .result()
                .course()
                .map(one -> TIME.format(Instant.ofEpochMilli(one.startMillis())))
                .orElse(""));
    add(
        "duration_seconds",
        trial -> trial.result().course().map(one -> Csv.number(one.seconds())).orElse(""));
    add("worker", trial -> trial.origin().worker());
    add("failure", trial -> trial.result().failure());
  }

  private static String state(TrialState state) {
    return (state == TrialState.INFEASIBLE ? TrialState.COMPLETE : state).label();
  }

  private void addValues() {
    Set<String> numbers = new LinkedHashSet<>();
    trials.forEach(trial -> numbers.addAll(trial.result().numbersByName().keySet()));
    for (Objective objective : run.shown().all()) {
      numbers.remove(objective.name());
      add(unused("result_", objective.name()), trial -> Csv.number(objective.of(trial.result())));
    }
    SearchSpace space = run.problem().space();
    List<Map<String, Object>> choices =
        trials.stream().map(trial -> space.choicesOf(trial.architecture())).toList();
    for (String name : space.names()) {
      columns.put(
          unused("choice_", name),
          choices.stream().map(one -> one.getOrDefault(name, "").toString()).toList());
    }
    for (String name : numbers) {
      add(unused("result_", name), trial -> Csv.number(trial.result().number(name)));
    }
  }

  private String unused(String prefix, String name) {
    return columns.containsKey(name) ? unused(prefix, prefix + name) : name;
  }

  private void add(String name, Function<Trial, ?> value) {
    columns.put(name, trials.stream().map(trial -> value.apply(trial).toString()).toList());
  }

  private String text() {
    Stream<List<String>> rows =
        IntStream.range(0, trials.size())
            .mapToObj(row -> columns.values().stream().map(column -> column.get(row)).toList());
    return Csv.text(Stream.concat(Stream.of(List.copyOf(columns.keySet())), rows).toList());
  }
}
