package org.actornas.web;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.JsonLiteral;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.TrialState;

/** Selects and sorts rows of a run's history, and returns one page of them. */
final class CellQuery {
  private static final int MOST_ROWS = 1000;
  private static final int USUAL_ROWS = 100;
  private static final String NUMBER = "number:";
  private static final String DECISION = "decision:";

  private final Parameters parameters;
  private final RunSnapshot record;
  private final List<Trial> history;

  /**
   * One page of the selected rows.
   *
   * @param total the number of selected rows
   * @param recorded the number of all rows in the history
   */
  record Result(int total, int recorded, List<CellRow> cells) {}

  CellQuery(Parameters parameters, RunSnapshot record) {
    this.parameters = parameters;
    this.record = record;
    this.history = record.history();
  }

  /**
   * Answers the request. The sort is stable, and rows without a key come last in both orders.
   *
   * @throws IllegalArgumentException if a parameter is wrong; the message names it
   */
  Result result() {
    int sign = parameters.text("order").filter("desc"::equals).isPresent() ? -1 : 1;
    // each key is computed only once, because the sort reads it many times
    double[] keys = keys(parameters.text("sort").orElse("line")).map(key -> sign * key).toArray();
    Predicate<Trial> selected = selected(record.problem().space());
    List<Integer> rows =
        rows(selected).filter(inState()).sorted(Comparator.comparingDouble(i -> keys[i])).toList();
    return new Result(
        rows.size(),
        history.size(),
        rows.stream()
            .skip(Math.max(0, parameters.integer("offset").orElse(0)))
            .limit(Math.min(MOST_ROWS, Math.max(0, parameters.integer("limit").orElse(USUAL_ROWS))))
            .map(i -> CellRow.of(i + 1, history.get(i), record))
            .toList());
  }

  private Stream<Integer> rows(Predicate<Trial> selected) {
    return IntStream.range(0, history.size()).filter(i -> selected.test(history.get(i))).boxed();
  }

  private DoubleStream keys(String sort) {
    return switch (sort) {
      case "line" -> IntStream.range(0, history.size()).asDoubleStream();
      case "rank" -> DoubleStream.of(ranks());
      default -> history.stream().mapToDouble(number(sort));
    };
  }

  private ToDoubleFunction<Trial> number(String name) {
    if (name.startsWith(NUMBER)) {
      String number = name.substring(NUMBER.length());
      return trial -> trial.result().number(number);
    }
    if (name.startsWith(DECISION)) {
      return decision(name.substring(DECISION.length()));
    }
    return switch (name) {
      case "seconds" -> CellRow::seconds;
      case "entropy" -> trial -> trial.origin().entropy();
      case "epoch" -> Trial::epoch;
      case CellRow.PERPLEXITY -> trial -> CellRow.perplexity(trial, record);
      case "reward" -> Trial::reward;
      case "value" -> record.objectives()::of;
      default ->
          throw new IllegalArgumentException(
              "sort is '%s'; expected line or one of entropy, epoch, %s, reward, value, rank, seconds, number:NAME, decision:INDEX"
                  .formatted(name, CellRow.PERPLEXITY));
    };
  }

  /** A decision's value if all its values are numbers, or else the index of its choice. */
  private ToDoubleFunction<Trial> decision(String index) {
    SearchSpace space = record.problem().space();
    if (!index.matches("\\d{1,9}") || Integer.parseInt(index) >= space.size()) {
      throw new IllegalArgumentException(
          "the decision is '%s'; expected 0 to %d".formatted(index, space.size() - 1));
    }
    int step = Integer.parseInt(index);
    SearchSpace.Decision decision = space.decisions().get(step);
    boolean isNumeric =
        decision.range().isPresent()
            || decision.choices().stream()
                .allMatch(choice -> JsonLiteral.number(choice).isPresent());
    return trial -> {
      int[] levels = trial.architecture().decisions();
      if (!space.active(levels)[step]) {
        return Double.NaN;
      }
      return isNumeric ? Double.parseDouble(decision.value(levels[step]).toString()) : levels[step];
    };
  }

  /** Selects indices of the history by the parameter {@code state}. */
  private Predicate<Integer> inState() {
    String text = parameters.text("state").orElse("");
    if (text.isEmpty()) {
      return i -> true;
    }
    if (text.equals("front")) {
      Set<Integer> lines = Set.copyOf(TrialsView.front(record));
      return i -> lines.contains(i + 1);
    }
    TrialState state =
        Parameters.parsed(
            "state",
            text,
            name -> TrialState.valueOf(name.toUpperCase(Locale.ROOT)),
            "complete, infeasible, stopped, failed or front");
    return i -> TrialState.of(history.get(i), record) == state;
  }

  /** The rank of each row, from 0; NaN for a row without a value. */
  private double[] ranks() {
    List<Integer> bestFirst =
        rows(record.objectives()::succeeded)
            .sorted(Comparator.comparing(history::get, record.ranking().trialsBestFirst()))
            .toList();
    double[] ranks = new double[history.size()];
    Arrays.fill(ranks, Double.NaN);
    for (int rank = 0; rank < bestFirst.size(); rank++) {
      ranks[bestFirst.get(rank)] = rank;
    }
    return ranks;
  }

  private Predicate<Trial> selected(SearchSpace space) {
    Predicate<Trial> all = within("value").and(within("reward")).and(within(CellRow.PERPLEXITY));
    if (parameters.text("stage").isPresent()) {
      Phase stage =
          Parameters.parsed(
              "stage",
              parameters.required("stage"),
              Phase::labelled,
              "controller, derivation, retraining or finals");
      all = all.and(cell -> cell.stage() == stage);
    }
    int first = parameters.integer("epoch_from").orElse(0);
    int last = parameters.integer("epoch_to").orElse(Integer.MAX_VALUE);
    all = all.and(cell -> cell.epoch() >= first && cell.epoch() <= last);
    for (String choice : parameters.all("choice")) {
      int[] pair =
          Parameters.parsed(
              "choice",
              choice,
              text -> {
                String[] parts = text.split(":", 2);
                return new int[] {
                  Integer.parseInt(parts[0]), Integer.parseInt(parts[parts.length - 1])
                };
              },
              "the number of a decision, a colon and its value, such as 3:1");
      all =
          all.and(
              cell ->
                  pair[0] >= 0
                      && pair[0] < space.size()
                      && space.active(cell.architecture().decisions())[pair[0]]
                      && space.levels(pair[0]).choice(cell.architecture().decision(pair[0]))
                          == pair[1]);
    }
    for (String range : parameters.all("range")) {
      all =
          all.and(
              Parameters.parsed(
                  "range",
                  range,
                  this::range,
                  "two bounds and a column of this run, such as 0.1:0.5:decision:0 or :20:number:latency"));
    }
    return all;
  }

  private Predicate<Trial> range(String text) {
    String[] parts = text.split(":", 3);
    if (parts.length < 3) {
      throw new IllegalArgumentException("too few parts");
    }
    return within(parts[2], bound(parts[0]), bound(parts[1]));
  }

  private static Optional<Double> bound(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(Double.valueOf(text));
  }

  /**
   * Selects the rows whose value is within the given bounds. If a bound is given, rows without a
   * value are excluded.
   */
  private Predicate<Trial> within(String name) {
    return within(name, parameters.number(name + "_from"), parameters.number(name + "_to"));
  }

  private Predicate<Trial> within(String name, Optional<Double> lowest, Optional<Double> highest) {
    ToDoubleFunction<Trial> value = number(name);
    return row ->
        (lowest.isEmpty() || value.applyAsDouble(row) >= lowest.get())
            && (highest.isEmpty() || value.applyAsDouble(row) <= highest.get());
  }
}
