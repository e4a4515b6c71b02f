package org.actornas.programs.supernet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;

/** Compares the trained models of a supernet's front with the user's own architectures. */
public final class SupernetModels {

  /**
   * What the user has asked the finals for.
   *
   * @param bounds the values of the second objective that should each have a model
   * @param steering the names of the constraints that steer
   */
  public record Wishes(
      Optional<Architecture> yardstick, List<Double> bounds, List<String> steering) {}

  /** A line of the table. Its folder is empty if the model was not exported. */
  private record Row(
      String name, long minibatches, Map<String, Double> numbers, String folder, String remark) {
    Row(String name, long minibatches, Map<String, Double> numbers, String folder) {
      this(name, minibatches, numbers, folder, folder.isEmpty() ? "-" : folder + "/");
    }

    double number(String number) {
      Double value = numbers.get(number);
      return value == null ? Double.NaN : value;
    }
  }

  private final RunSnapshot run;
  private final FinalsResult finals;
  private final Wishes wishes;
  private final Objective main;

  SupernetModels(RunSnapshot run, FinalsResult finals, Wishes wishes) {
    this.run = run;
    this.finals = finals;
    this.wishes = wishes;
    this.main = run.objectives().main();
  }

  /** Empty if there is only a winner, and nothing to compare it with. */
  Optional<FinalsTable> table() {
    Optional<Row> yardstick = yardstick();
    List<Row> rows = new ArrayList<>(yardstick.stream().toList());
    finals.entrants().stream()
        .filter(one -> !one.folder().isEmpty() || !one.name().isEmpty())
        .sorted(
            Comparator.comparingInt(FinalsResult.Entrant::bracket)
                .thenComparing(one -> one.folder().isEmpty()))
        .map(this::row)
        .forEach(rows::add);
    if (rows.size() < 2) {
      return Optional.empty();
    }
    List<String> columns =
        Stream.concat(run.objectives().names().stream(), Stream.of("test_" + main.name()))
            .filter(name -> rows.stream().anyMatch(row -> row.numbers.containsKey(name)))
            .toList();
    List<String> head = new ArrayList<>(List.of("model"));
    head.addAll(columns);
    head.addAll(List.of("minibatches", "outcome"));
    return Optional.of(
        new FinalsTable(
            chosen(),
            caption(),
            head,
            rows.stream().map(row -> cells(row, columns)).toList(),
            run.objectives().others().stream()
                .limit(1)
                .map(second -> chart(second, rows, yardstick))
                .toList()));
  }

  private static List<String> cells(Row row, List<String> columns) {
    List<String> cells = new ArrayList<>(List.of(row.name));
    columns.forEach(
        name ->
            cells.add(
                Double.isNaN(row.number(name)) ? "-" : NumberText.fourDigits(row.number(name))));
    cells.add(String.format(Locale.ROOT, "%,d", row.minibatches));
    cells.add(row.remark);
    return cells;
  }

  private Row row(FinalsResult.Entrant one) {
    String given = one.name();
    if (one.folder().isEmpty()) {
      return one.minibatches() == 0
          ? new Row(given, 0, Map.of(), "", "diverged")
          : new Row(
              given,
              one.minibatches(),
              one.numbers(),
              "",
              "dropped; the leader had " + main.text(one.leader()));
    }
    boolean isBest = one.folder().equals(RunFile.BEST.toString());
    String place = isBest ? "chosen model" : one.folder().replaceFirst(".*/", "").replace('-', ' ');
    return new Row(
        given.isEmpty() ? place : place + ", " + given,
        one.minibatches(),
        one.numbers(),
        one.folder());
  }

  /** Without shared training, the yardstick counts as it is, and so by its final candidate. */
  private Optional<Row> yardstick() {
    if (!finals.yardstick().isEmpty()) {
      return Optional.of(
          new Row(
              "baseline model",
              finals.minibatches(),
              finals.yardstick(),
              RunFile.YARDSTICK.toString()));
    }
    return run.candidates()
        .filter(
            any ->
                run.problem().schedule().hasFixedWeights()
                    && !run.problem().schedule().trainsTrials())
        .filter(trial -> wishes.yardstick().equals(Optional.of(trial.architecture())))
        .filter(run.objectives()::succeeded)
        .findFirst()
        .map(
            trial ->
                new Row(
                    "baseline model, as it is",
                    0,
                    SupernetResult.numbers(trial.result(), main),
                    ""));
  }

  private FinalsTable.Chart chart(Objective second, List<Row> rows, Optional<Row> yardstick) {
    Map<Boolean, List<FinalsTable.Dot>> dots = new HashMap<>();
    for (Row row : rows) {
      boolean isYardstick = yardstick.equals(Optional.of(row));
      FinalsTable.Dot dot =
          new FinalsTable.Dot(row.number(second.name()), row.number(main.name()), row.name);
      if ((isYardstick || !row.folder.isEmpty()) && Double.isFinite(dot.x() + dot.y())) {
        dots.computeIfAbsent(isYardstick, any -> new ArrayList<>()).add(dot);
      }
    }
    return new FinalsTable.Chart(
        "The trained models",
        second.name(),
        main.name(),
        Stream.of(false, true)
            .filter(dots::containsKey)
            .map(
                own ->
                    new FinalsTable.Group(
                        own ? "baseline model" : "front",
                        own,
                        true,
                        dots.getOrDefault(own, List.of())))
            .toList());
  }

  private String chosen() {
    long trained = finals.entrants().stream().filter(one -> !one.folder().isEmpty()).count();
    String models = trained > 1 ? "%d models along the front".formatted(trained) : "one model";
    return "The search has chosen %s.".formatted(models);
  }

  private String caption() {
    return "Measured on the validation data%s. Each folder has its choices in architecture.json.%s"
        .formatted(
            finals.winner().containsKey("test_" + main.name())
                ? ", except for test_" + main.name()
                : "",
            finals.entrants().stream()
                    .anyMatch(one -> one.folder().isEmpty() && !one.name().isEmpty())
                ? " A dropped model has had less training. Its leader had as much."
                : "");
  }

  /** The numbers of the trained models, the chosen one first. */
  ResultTable comparison(List<String> columns) {
    Stream<Row> others =
        finals.entrants().stream()
            .filter(one -> !one.folder().isEmpty() && !one.folder().equals(RunFile.BEST.toString()))
            .map(this::row);
    Map<String, Double> chosen = new HashMap<>(finals.winner());
    run.best().ifPresent(best -> chosen.put(main.name(), run.objectives().of(best)));
    List<List<String>> rows =
        Stream.of(
                Stream.of(
                    new Row("chosen model", finals.minibatches(), chosen, RunFile.BEST.toString())),
                yardstick().stream(),
                others)
            .flatMap(some -> some)
            .map(row -> cells(row, columns))
            .toList();
    List<String> head = new ArrayList<>(List.of("model"));
    head.addAll(columns);
    head.addAll(List.of("minibatches", "folder"));
    return new ResultTable(
        "comparison",
        "",
        SupernetWinner.keptWeights(finals)
            + verdict()
                .orElse(
                    wishes.yardstick().isEmpty()
                        ? "To compare it with a baseline model, name one by the key yardstick."
                        : ""),
        head,
        rows);
  }

  /** Compares the winner with the yardstick in each objective. */
  Optional<String> verdict() {
    if (wishes.yardstick().equals(run.best().map(best -> best.architecture()))) {
      return Optional.of(
          "The chosen model has the architecture of the baseline model, so the search has found no better one.");
    }
    Report winner = run.best().orElseThrow().result();
    return yardstick()
        .map(
            own ->
                "Against the baseline model %s, the chosen model is %s."
                    .formatted(
                        own.minibatches > 0 ? "with the same training" : "as it is",
                        String.join(
                            ", and ",
                            run.objectives().all().stream()
                                .map(one -> compared(one, winner, own))
                                .toList())));
  }

  private static String compared(Objective objective, Report winner, Row own) {
    double value = objective.of(winner);
    double other = own.number(objective.name());
    int order = Double.compare(objective.cost(value), objective.cost(other));
    return "%s in %s (%s against %s)"
        .formatted(
            order < 0 ? "better" : order > 0 ? "worse" : "equal",
            objective.name(),
            objective.text(value),
            objective.text(other));
  }

  /** Names steer = true if most trials have missed the constraints that could steer. */
  static Optional<String> adviceOnBounds(RunSnapshot run, Wishes wishes) {
    List<Constraint> plain =
        run.objectives().constraints().stream()
            .filter(
                one ->
                    !wishes.steering().contains(one.name())
                        && !one.name().equals(run.objectives().main().name()))
            .toList();
    List<Report> trials =
        run.history().stream()
            .filter(one -> one.stage() == Phase.CONTROLLER && run.objectives().succeeded(one))
            .map(Trial::result)
            .toList();
    long missed =
        trials.stream()
            .filter(trial -> plain.stream().anyMatch(one -> one.violation(one.of(trial)) > 0))
            .count();
    return 2 * missed <= trials.size()
        ? Optional.empty()
        : Optional.of(
            "%d of %d trials missed a bound. If its number follows from the architecture alone, give the constraint steer = true in a new search."
                .formatted(missed, trials.size()));
  }

  /** Names each wish that the finals have not met. */
  List<Diagnostic> doubts() {
    List<Diagnostic> doubts = new ArrayList<>();
    if (wishes.yardstick().isPresent() && yardstick().isEmpty()) {
      doubts.add(
          RunDiagnostics.warning(
              "baseline-missing",
              "The baseline model has no result. It has failed or diverged, or was named after the last epoch."));
    }
    for (double bound : wishes.bounds()) {
      Objective second = run.objectives().others().get(0);
      if (finals.entrants().stream()
          .filter(one -> !one.folder().isEmpty())
          .noneMatch(one -> second.cost(row(one).number(second.name())) <= second.cost(bound))) {
        doubts.add(
            RunDiagnostics.warning(
                "bound-missed",
                "No trained model meets the bound %s on %s."
                    .formatted(second.text(bound), second.name())));
      }
    }
    return doubts;
  }
}
