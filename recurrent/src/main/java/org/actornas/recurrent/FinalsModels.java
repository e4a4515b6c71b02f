package org.actornas.recurrent;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.recurrent.form.CellOutput;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.recurrent.training.CellTrainee;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.FinalsResult.Model;

/** Describes the cells and the LSTMs of finals that have tried several settings. */
final class FinalsModels {
  private static final String NONE = "-";
  private static final String CAPTION =
      "Each row is a model of the finals, and * marks %s. Early ppl is the perplexity on a part of the validation split, after the same short training for all. That test also gives the rough time in microseconds (us). Batches counts the minibatches until the model left the finals.";

  /** A number of a model, with its short name for the table and its full name for a sentence. */
  private record Column(String key, String head, String name, DoubleFunction<String> format) {
    boolean isIn(Model model) {
      return Double.isFinite(model.number(key));
    }

    String text(Model model) {
      return isIn(model) ? format.apply(model.number(key)) : NONE;
    }
  }

  private static final Column PARAMETERS =
      new Column(CellTrainee.PARAMETERS, "params", "parameters", FinalsModels::count);
  private static final Column TIME =
      new Column(
          CellTrainee.SCORING_MICROSECONDS,
          "us/token",
          "microseconds per token",
          time -> String.format(Locale.ROOT, "%.1f", time));
  private static final Column EARLY =
      new Column(
          CellTrainee.EARLY_PERPLEXITY,
          "early ppl",
          "early perplexity",
          Objective.PERPLEXITY::text);
  private static final Column FINAL =
      new Column(
          Objective.PERPLEXITY.name(), "final ppl", "final perplexity", Objective.PERPLEXITY::text);

  private static final List<Column> SETTINGS =
      List.of(
          new Column(Choice.EMBEDDING_SIZE.key(), "embed", "embedding", FinalsModels::count),
          new Column(CellTrainee.HIDDEN_SIZE, "state", "state", FinalsModels::count),
          new Column(CellTrainee.LEARNING_RATE, "rate", "learning rate", FinalsModels::rounded),
          new Column(Choice.DROPOUT.key(), "dropout", "dropout", FinalsModels::rounded));

  private final long length;
  private final List<Model> models;
  private final List<Column> columns;
  private final boolean hasParts;

  private FinalsModels(FinalsResult finals) {
    length = finals.minibatches();
    hasParts = hasParts(finals);
    // A model that diverges in the last round keeps its first place in the file.
    boolean hasOneLstm = hasParts && finals.models().stream().filter(Model::yardstick).count() == 1;
    models =
        finals.models().stream()
            .map(one -> one.yardstick() && hasOneLstm ? withoutEarly(one) : one)
            .sorted(
                Comparator.comparing(Model::yardstick).thenComparingLong(one -> -one.minibatches()))
            .toList();
    columns =
        Stream.concat(SETTINGS.stream(), Stream.of(PARAMETERS, TIME, EARLY))
            .filter(column -> finals.models().stream().anyMatch(column::isIn))
            // the names of models with parts need the room
            .filter(column -> !hasParts || models.stream().map(column::text).distinct().count() > 1)
            // their time comes last, where a narrow terminal leaves it out
            .filter(column -> !hasParts || !column.equals(TIME))
            .toList();
  }

  /** A single LSTM skips the short rounds, so its first test comes after a longer training. */
  private static Model withoutEarly(Model lstm) {
    Map<String, Double> numbers = new HashMap<>(lstm.numbers());
    numbers.remove(EARLY.key());
    return new Model(lstm.architecture(), true, lstm.minibatches(), numbers);
  }

  /** Whether the search has decided the parts of its models. */
  static boolean hasParts(FinalsResult finals) {
    return finals.models().stream()
        .filter(one -> !one.yardstick())
        .anyMatch(one -> RecurrentCell.decidesParts(Architecture.parse(one.architecture())));
  }

  /** Returns the model of a finalist, which is no yardstick. */
  static RecurrentCell cell(Model model) {
    return RecurrentCell.ofSearch(Architecture.parse(model.architecture()), CellOutput.LEAVES);
  }

  /** Returns the table; empty if all finalists had the same settings. */
  static Optional<FinalsTable> table(FinalsResult finals) {
    return finals.models().isEmpty()
        ? Optional.empty()
        : Optional.of(new FinalsModels(finals).table());
  }

  private FinalsTable table() {
    List<String> head = new ArrayList<>(List.of("model"));
    columns.forEach(column -> head.add(column.head()));
    head.addAll(
        hasParts ? List.of("batches", FINAL.head(), TIME.head()) : List.of("batches", "cell"));
    return new FinalsTable(
        models.stream().filter(this::isChosen).map(this::sentence).collect(Collectors.joining(" ")),
        CAPTION.formatted(
            hasParts
                ? "those that were trained to the end. Their final ppl on the validation split decides"
                : "the chosen ones"),
        head,
        models.stream().map(this::row).toList(),
        Stream.of(
                chart("Perplexity against parameters", PARAMETERS),
                chart("Perplexity against time per token", TIME))
            .filter(chart -> !chart.groups().isEmpty())
            .toList());
  }

  private boolean isChosen(Model model) {
    return model.minibatches() == length;
  }

  private String sentence(Model model) {
    String ofCell =
        hasParts ? "finalist, " + name(model) + ", has" : "cell has " + name(model) + ",";
    return "The best %s %s and %s parameters."
        .formatted(
            model.yardstick() ? name(model) + " has" : ofCell,
            settings(model),
            PARAMETERS.text(model));
  }

  private List<String> row(Model model) {
    List<String> row = new ArrayList<>(List.of(name(model) + (isChosen(model) ? "*" : "")));
    columns.forEach(column -> row.add(column.text(model)));
    row.add(model.minibatches() == 0 ? "failed" : count((double) model.minibatches()));
    row.addAll(
        hasParts
            ? List.of(isChosen(model) ? FINAL.text(model) : NONE, TIME.text(model))
            : List.of(model.architecture()));
    return row;
  }

  private FinalsTable.Chart chart(String title, Column across) {
    return new FinalsTable.Chart(
        title,
        across.name(),
        EARLY.name(),
        Stream.of(
                group(hasParts ? "other finalists" : "other cells", false, false, across),
                group("other LSTMs", true, false, across),
                group(hasParts ? "best finalist" : "best cell", false, true, across),
                group("best LSTM", true, true, across))
            .filter(group -> !group.dots().isEmpty())
            .toList());
  }

  private FinalsTable.Group group(String name, boolean yardstick, boolean chosen, Column across) {
    return new FinalsTable.Group(
        name,
        yardstick,
        chosen,
        models.stream()
            .filter(one -> one.yardstick() == yardstick && isChosen(one) == chosen)
            .filter(one -> one.minibatches() > 0 && across.isIn(one) && EARLY.isIn(one))
            .map(
                one ->
                    new FinalsTable.Dot(
                        one.number(across.key()),
                        one.number(EARLY.key()),
                        name(one) + ", " + settings(one)))
            .toList());
  }

  private String name(Model model) {
    if (model.yardstick()) {
      return hasParts ? "plain LSTM" : "LSTM";
    } else if (hasParts) {
      return (cell(model).parts().lstm() ? "" : "cell ") + cell(model);
    }
    int nodes = cell(model).nodes();
    return nodes == 1 ? "1 node" : nodes + " nodes";
  }

  private static String settings(Model model) {
    return SETTINGS.stream()
        .filter(column -> column.isIn(model))
        .map(column -> column.name() + " " + column.text(model))
        .collect(Collectors.joining(", "));
  }

  private static String count(double value) {
    return String.format(Locale.ROOT, "%,.0f", value);
  }

  private static String rounded(double value) {
    return new BigDecimal(value, new MathContext(3)).stripTrailingZeros().toPlainString();
  }
}
