package org.actornas.runs;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Collections;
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
import org.actornas.protocol.architecture.JsonLiteral;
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
  private final Map<String, List<?>> columns = new LinkedHashMap<>();

  private TrialsCsv(RunSnapshot run, List<Trial> trials) {
    this.run = run;
    this.trials = trials;
  }

  /** Returns a header, and a row for each line of the history. */
  public static String of(RunSnapshot run) {
    return ofHistory(run).text();
  }

  /** Returns the same rows with their types. A missing value is NaN. */
  static List<Map<String, Object>> rows(RunSnapshot run) {
    TrialsCsv csv = ofHistory(run);
    return IntStream.range(0, csv.trials.size()).mapToObj(csv::row).toList();
  }

  private Map<String, Object> row(int index) {
    Map<String, Object> row = new LinkedHashMap<>();
    columns.forEach((name, column) -> row.put(name, column.get(index)));
    return row;
  }

  private static TrialsCsv ofHistory(RunSnapshot run) {
    TrialsCsv csv = new TrialsCsv(run, run.history());
    csv.addPosition();
    csv.addOutcome();
    csv.addValues();
    if (run.history().stream().anyMatch(Trial::confirms)) {
      csv.add(csv.unused("trial_", "confirms"), Trial::confirms);
    }
    if (run.history().stream().map(trial -> trial.result().code()).distinct().count() > 1) {
      csv.add(csv.unused("trial_", "code"), trial -> trial.result().code());
    }
    if (run.history().stream().anyMatch(trial -> trial.result().isInvalid())) {
      csv.add(csv.unused("trial_", "invalid"), trial -> trial.result().isInvalid());
    }
    csv.addTexts();
    return csv;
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
            notation -> add(run.presentation().key(), notation.compose(Trial::architecture)));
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
                .timing()
                .<Object>map(one -> TIME.format(Instant.ofEpochMilli(one.startMillis())))
                .orElse(Double.NaN));
    add(
        "duration_seconds",
        trial -> trial.result().timing().map(one -> one.seconds()).orElse(Double.NaN));
    add("worker", trial -> trial.origin().worker());
    add("failure", trial -> trial.result().hasFailed() ? trial.result().failure() : Double.NaN);
  }

  private static String state(TrialState state) {
    return (state == TrialState.INFEASIBLE ? TrialState.COMPLETE : state).label();
  }

  private void addValues() {
    Set<String> numbers = new LinkedHashSet<>();
    trials.forEach(trial -> numbers.addAll(trial.result().numbersByName().keySet()));
    for (Objective objective : run.shown().all()) {
      numbers.remove(objective.name());
      add(unused("result_", objective.name()), trial -> objective.of(trial.result()));
    }
    SearchSpace space = run.problem().space();
    List<Map<String, Object>> choices =
        trials.stream().map(trial -> space.choicesOf(trial.architecture())).toList();
    for (String name : space.names()) {
      columns.put(unused("choice_", name), choices.stream().map(one -> choice(one, name)).toList());
    }
    for (String name : numbers) {
      add(unused("result_", name), trial -> trial.result().number(name));
    }
  }

  private void addTexts() {
    List<Map<String, Object>> texts =
        trials.stream()
            .map(
                trial ->
                    Collections.<String, Object>unmodifiableMap(
                        trial.result().remarks().textsByName()))
            .toList();
    for (String name : texts.stream().flatMap(one -> one.keySet().stream()).distinct().toList()) {
      columns.put(
          unused("text_", name),
          texts.stream().map(one -> one.getOrDefault(name, Double.NaN)).toList());
    }
  }

  /** A choice keeps its spelling, so 1.0 does not become 1. */
  private static Object choice(Map<String, Object> choices, String name) {
    Object value = choices.get(name);
    return value instanceof Double
        ? new JsonLiteral(value.toString())
        : value == null ? Double.NaN : value;
  }

  private static String field(Object value) {
    return value instanceof Double number ? Csv.number(number) : value.toString();
  }

  private String unused(String prefix, String name) {
    return columns.containsKey(name) ? unused(prefix, prefix + name) : name;
  }

  private void add(String name, Function<Trial, ?> value) {
    columns.put(name, trials.stream().map(value).toList());
  }

  private String text() {
    Stream<List<String>> rows =
        IntStream.range(0, trials.size())
            .mapToObj(
                row -> columns.values().stream().map(column -> field(column.get(row))).toList());
    return Csv.text(Stream.concat(Stream.of(List.copyOf(columns.keySet())), rows).toList());
  }
}
