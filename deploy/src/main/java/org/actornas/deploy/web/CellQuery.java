package org.actornas.deploy.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * Selects and sorts rows of a run's history, and returns one page of them.
 *
 * @param selected whether a row is wanted
 * @param sort the name of the order. The sort is stable. Rows with a missing key come last.
 * @param descending whether the order is reversed
 * @param offset the number of rows to skip
 * @param limit the maximum number of rows to return
 */
record CellQuery(
    Predicate<Trial> selected, String sort, boolean descending, int offset, int limit) {
  private static final int MOST_ROWS = 1000;
  private static final int USUAL_ROWS = 100;

  private static final String LINE = "line";
  private static final String RANK = "rank";

  private static final Map<String, ToDoubleFunction<Trial>> ORDERS =
      Map.of(
          "epoch",
          Trial::epoch,
          "perplexity",
          Trial::perplexity,
          "reward",
          Trial::reward,
          "entropy",
          each -> each.origin().entropy());

  /**
   * One page of the selected rows.
   *
   * @param total the number of selected rows
   * @param recorded the number of all rows in the history
   */
  record Result(int total, int recorded, List<CellRow> cells) {}

  /**
   * Reads the parameters of a request.
   *
   * @param space the search space of the run
   * @throws IllegalArgumentException if a parameter is wrong; the message names it
   */
  static CellQuery of(Parameters parameters, SearchSpace space) {
    String sort = parameters.text("sort").orElse(LINE);
    if (!sort.equals(LINE) && !sort.equals(RANK) && !ORDERS.containsKey(sort)) {
      throw new IllegalArgumentException(
          "sort is '%s'; expected %s or one of %s"
              .formatted(
                  sort, LINE, String.join(", ", new TreeSet<>(ORDERS.keySet())) + ", " + RANK));
    }
    return new CellQuery(
        selected(parameters, space),
        sort,
        parameters.text("order").filter("desc"::equals).isPresent(),
        Math.max(0, parameters.integer("offset").orElse(0)),
        Math.min(MOST_ROWS, Math.max(0, parameters.integer("limit").orElse(USUAL_ROWS))));
  }

  private static Predicate<Trial> selected(Parameters parameters, SearchSpace space) {
    Predicate<Trial> all = cell -> true;
    if (parameters.text("stage").isPresent()) {
      Phase stage =
          Parameters.parsed(
              "stage",
              parameters.required("stage"),
              Phase::labelled,
              "controller, derivation or retraining");
      all = all.and(cell -> cell.stage() == stage);
    }
    int first = parameters.integer("epoch_from").orElse(0);
    int last = parameters.integer("epoch_to").orElse(Integer.MAX_VALUE);
    all =
        all.and(cell -> cell.epoch() >= first && cell.epoch() <= last)
            .and(within(parameters, "perplexity", Trial::perplexity))
            .and(within(parameters, "reward", Trial::reward));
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
                      && cell.architecture().decision(pair[0]) == pair[1]
                      && space.active(cell.architecture().decisions())[pair[0]]);
    }
    return all;
  }

  /**
   * Selects the rows whose value is within the given bounds. If a bound is given, rows without a
   * value are excluded.
   */
  private static Predicate<Trial> within(
      Parameters parameters, String name, ToDoubleFunction<Trial> value) {
    Optional<Double> lowest = parameters.number(name + "_from");
    Optional<Double> highest = parameters.number(name + "_to");
    return row ->
        (lowest.isEmpty() || value.applyAsDouble(row) >= lowest.get())
            && (highest.isEmpty() || value.applyAsDouble(row) <= highest.get());
  }

  Result on(RunSnapshot record) {
    List<Trial> history = record.history();
    Standings standings = new Standings(record);
    int[] rows =
        IntStream.range(0, history.size()).filter(i -> selected.test(history.get(i))).toArray();
    // each key is computed only once, because the sort reads it many times. NaN comes last in both
    // orders.
    double[] keys =
        DoubleStream.of(keys(history, standings)).map(key -> descending ? -key : key).toArray();
    return new Result(
        rows.length,
        history.size(),
        IntStream.of(rows)
            .boxed()
            .sorted(Comparator.comparingDouble(row -> keys[row]))
            .skip(offset)
            .limit(limit)
            .map(i -> CellRow.of(i + 1, history.get(i), standings))
            .toList());
  }

  private double[] keys(List<Trial> history, Standings standings) {
    if (sort.equals(RANK)) {
      return standings.ranks();
    }
    return ORDERS.containsKey(sort)
        ? history.stream().mapToDouble(ORDERS.get(sort)).toArray()
        : IntStream.range(0, history.size()).asDoubleStream().toArray();
  }
}
