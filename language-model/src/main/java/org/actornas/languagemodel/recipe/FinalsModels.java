package org.actornas.languagemodel.recipe;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.Choice;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.FinalsResult.Model;

/** Describes the finalists and the LSTMs of finals that have tried several settings. */
public abstract class FinalsModels {
  static final String NONE = "-";

  /** A number of a model, with its short name for the table and its full name for a sentence. */
  public record Column(String key, String head, String name, DoubleFunction<String> format) {
    boolean isIn(Model model) {
      return Double.isFinite(model.number(key));
    }

    String text(Model model) {
      return isIn(model) ? format.apply(model.number(key)) : NONE;
    }
  }

  private static final Column PARAMETERS =
      new Column(ModelNumbers.PARAMETERS, "params", "parameters", FinalsModels::count);
  static final Column TIME =
      new Column(
          ModelNumbers.SCORING_MICROSECONDS,
          "us/token",
          "microseconds per token",
          time -> String.format(Locale.ROOT, "%.1f", time));
  protected static final Column EARLY =
      new Column(
          ModelNumbers.EARLY_PERPLEXITY,
          "early ppl",
          "early perplexity",
          Objective.PERPLEXITY::text);
  static final Column FINAL =
      new Column(
          Objective.PERPLEXITY.name(), "final ppl", "final perplexity", Objective.PERPLEXITY::text);

  private static final List<Column> SETTINGS =
      List.of(
          new Column(Choice.EMBEDDING_SIZE.key(), "embed", "embedding", FinalsModels::count),
          new Column(ModelNumbers.HIDDEN_SIZE, "state", "state", FinalsModels::count),
          new Column(ModelNumbers.LEARNING_RATE, "rate", "learning rate", FinalsModels::rounded),
          new Column(Choice.DROPOUT.key(), "dropout", "dropout", FinalsModels::rounded));

  /**
   * The words in which kinds of finals differ.
   *
   * @param finalist the noun for a model that is no yardstick
   * @param starred the models that the table marks
   * @param lastHeads the heads of the columns after the minibatches
   */
  public record Words(String finalist, String starred, List<String> lastHeads) {}

  private final FinalsResult finals;
  private final Cells cells;
  private final Words words;

  protected FinalsModels(FinalsResult finals, Cells cells, Words words) {
    this.finals = finals;
    this.cells = cells;
    this.words = words;
  }

  public final FinalsResult finals() {
    return finals;
  }

  /** The finalist that was trained to the end, if the controller has decided the whole of it. */
  public abstract Optional<Model> found();

  /** Whether the winner was to be compared with an LSTM. */
  public boolean expectsYardstick() {
    return true;
  }

  /** Says how much training the winner and the LSTM have had, in words that follow "after". */
  public String effort() {
    return String.format(Locale.ROOT, "the same %,d minibatches", finals.minibatches());
  }

  protected String caption() {
    return "Each row is a model of the finals, and * marks %s. Early ppl is the perplexity on a part of the validation split, after the same short training for all. Batches counts the minibatches until the model left the finals."
        .formatted(words.starred());
  }

  /** Returns a model with the numbers that can be compared with those of the others. */
  protected abstract Model comparable(Model model);

  /** Whether a column of the settings and sizes is worth its room. */
  protected abstract boolean shows(Column column, List<Model> models);

  /** Returns the values under the {@link Words#lastHeads}. */
  protected abstract List<String> lastValues(Model model);

  protected abstract String name(Model model);

  /** The words between "The best" and the settings of a finalist. */
  protected abstract String introduction(Model finalist);

  /** The words before the settings of a model that was trained to the end. */
  protected String subject(Model model) {
    return "The best " + (model.yardstick() ? name(model) + " has" : introduction(model));
  }

  /** The heading of a model's row. */
  protected String label(Model model) {
    return name(model) + (isChosen(model) ? "*" : "");
  }

  /** Returns the model of a finalist, which is no yardstick. */
  public final RecurrentCell cell(Model model) {
    return cells.cell(Architecture.parse(model.architecture()));
  }

  /** Returns the table; empty if all finalists had the same settings. */
  public final Optional<FinalsTable> table() {
    // A model that diverges in the last round keeps its first place in the file.
    List<Model> models =
        finals.models().stream()
            .map(this::comparable)
            .sorted(
                Comparator.comparing(Model::yardstick).thenComparingLong(one -> -one.minibatches()))
            .toList();
    return models.isEmpty() ? Optional.empty() : Optional.of(table(models));
  }

  private FinalsTable table(List<Model> models) {
    List<Column> columns =
        Stream.concat(SETTINGS.stream(), Stream.of(PARAMETERS, TIME, EARLY))
            .filter(
                column -> finals.models().stream().anyMatch(column::isIn) && shows(column, models))
            .toList();
    List<String> head = new ArrayList<>(List.of("model"));
    columns.forEach(column -> head.add(column.head()));
    head.add("batches");
    head.addAll(words.lastHeads());
    return new FinalsTable(
        models.stream().filter(this::isChosen).map(this::sentence).collect(Collectors.joining(" ")),
        caption(),
        head,
        models.stream().map(model -> row(model, columns)).toList(),
        charts(models));
  }

  protected List<FinalsTable.Chart> charts(List<Model> models) {
    return Stream.of(
            chart("Perplexity against parameters", PARAMETERS, models),
            chart("Perplexity against time per token", TIME, models))
        .filter(chart -> !chart.groups().isEmpty())
        .toList();
  }

  final boolean isChosen(Model model) {
    return model.minibatches() == finals.minibatches();
  }

  private String sentence(Model model) {
    return "%s %s and %s parameters."
        .formatted(subject(model), settings(model), PARAMETERS.text(model));
  }

  private List<String> row(Model model, List<Column> columns) {
    List<String> row = new ArrayList<>(List.of(label(model)));
    columns.forEach(column -> row.add(column.text(model)));
    row.add(
        model.minibatches() == 0
            ? "failed"
            : count(
                model
                    .numbers()
                    .getOrDefault(ModelNumbers.MINIBATCHES, (double) model.minibatches())));
    row.addAll(lastValues(model));
    return row;
  }

  private FinalsTable.Chart chart(String title, Column across, List<Model> models) {
    return new FinalsTable.Chart(
        title,
        across.name(),
        EARLY.name(),
        Stream.of(
                group("other " + words.finalist() + "s", false, false, across, models),
                group("other LSTMs", true, false, across, models),
                group("best " + words.finalist(), false, true, across, models),
                group("best LSTM", true, true, across, models))
            .filter(group -> !group.dots().isEmpty())
            .toList());
  }

  private FinalsTable.Group group(
      String name, boolean yardstick, boolean chosen, Column across, List<Model> models) {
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
