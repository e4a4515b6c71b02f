package org.actornas.languagemodel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.FinalsResult;
import org.actornas.text.corpus.TextIndex;

/** Says how the winner of the finals compares with the LSTM. */
record LstmComparison(FinalsModels models) {

  /** Two trainings of one model with different seeds often differ by up to this share. */
  private static final double NOISE = 0.03;

  /** Two models are equally large if their numbers of parameters differ by at most this share. */
  private static final double SAME_SIZE = 0.03;

  private FinalsResult finals() {
    return models.finals();
  }

  /** The share by which the cell's test perplexity is below the LSTM's; NaN without an LSTM. */
  private double gain() {
    return 1 - cell(ModelNumbers.TEST) / lstm(ModelNumbers.TEST);
  }

  /** The share by which the LSTM has fewer parameters than the cell. */
  private double handicap() {
    return 1 - lstm(ModelNumbers.PARAMETERS) / cell(ModelNumbers.PARAMETERS);
  }

  /** A win is good only if the LSTM is no smaller, and the cell also beats word frequencies. */
  Diagnostic note(double frequencies) {
    return new Diagnostic(
        gain() >= NOISE
                && handicap() <= SAME_SIZE
                && cell(Objective.PERPLEXITY.name()) < frequencies
            ? Diagnostic.Severity.SUCCESS
            : Diagnostic.Severity.NOTE,
        "result",
        sentence());
  }

  /**
   * Says in a line what the search has chosen; empty unless it has decided the parts with success.
   */
  Optional<String> choice() {
    if (isPlain()) {
      return Optional.of("Chosen for this text: the plain LSTM.");
    }
    return models
        .found()
        .filter(any -> !lstmWins())
        .map(one -> "Chosen for this text: %s.".formatted(models.cell(one).description()));
  }

  /** Compares the model with the one at which its training began. */
  String changeFrom(double before) {
    double now = cell(Objective.PERPLEXITY.name());
    return "The validation perplexity was %s before this training, and is %s now.%s"
        .formatted(
            Objective.PERPLEXITY.text(before),
            Objective.PERPLEXITY.text(now),
            now < before ? "" : " So keep the first model.");
  }

  /** Says that the model contains its training text; empty if it has no lookup. */
  Optional<Diagnostic> contents() {
    return Optional.of(cell(ModelNumbers.LOOKUP_TOKENS))
        .filter(Double::isFinite)
        .map(tokens -> TextIndex.note(TextIndex.contents(tokens.intValue())));
  }

  /** Whether the yardstick is the winner. */
  private boolean isPlain() {
    return models.found().isPresent() && finals().winner().equals(finals().yardstick());
  }

  /** The validation perplexity of the best finalist, if it has lost to the plain LSTM. */
  Optional<Double> runnerUp() {
    return models
        .found()
        .filter(any -> isPlain())
        .map(one -> one.number(Objective.PERPLEXITY.name()));
  }

  private String verdict() {
    return "The chosen model is %s %s after %s%s"
        .formatted(
            gain() >= NOISE
                ? "better than"
                : gain() > 0 ? "not clearly better than" : "not better than",
            rival(),
            models.effort(),
            slowed());
  }

  /** The results on the test split, with the verdict as their caption. */
  ResultTable table() {
    boolean hasBits = Double.isFinite(cell(ModelNumbers.TEST_BITS));
    boolean hasRival = !finals().yardstick().isEmpty() && !isPlain();
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("on the test split", "parameters", "perplexity", "bits per byte"));
    rows.add(row("chosen model", this::cell));
    if (hasRival) {
      rows.add(row("baseline model (LSTM)", this::lstm));
    }
    if (hasBits) {
      rows.add(List.of("gzip", "", "", BitsPerByte.text(cell(ModelNumbers.GZIP_BITS))));
    } else {
      rows.replaceAll(row -> row.subList(0, row.size() - 1));
    }
    String caption =
        hasRival
            ? verdict() + (lstmWins() ? ". That LSTM is in best/yardstick." : ".") + sizes()
            : isPlain()
                ? plainVerdict()
                : models.expectsYardstick() ? "The LSTM could not be trained." : "";
    return new ResultTable(
        "comparison",
        "",
        ("Lower is better. " + (hasBits ? "gzip has not read the training split. " : "") + caption)
            .strip(),
        rows.get(0),
        rows.subList(1, rows.size()));
  }

  private static List<String> row(String name, ToDoubleFunction<String> numbers) {
    return List.of(
        name,
        String.format(Locale.ROOT, "%,.0f", numbers.applyAsDouble(ModelNumbers.PARAMETERS)),
        Objective.PERPLEXITY.text(numbers.applyAsDouble(ModelNumbers.TEST)),
        BitsPerByte.text(numbers.applyAsDouble(ModelNumbers.TEST_BITS)));
  }

  private String plainVerdict() {
    FinalsResult.Model rival = models.found().orElseThrow();
    return "The plain LSTM is better than the best searched model, %s, after %s: validation perplexity %s against %s."
        .formatted(
            models.cell(rival),
            models.effort(),
            Objective.PERPLEXITY.text(lstm(Objective.PERPLEXITY.name())),
            Objective.PERPLEXITY.text(rival.number(Objective.PERPLEXITY.name())));
  }

  String sentence() {
    if (isPlain()) {
      return "%s So the LSTM is the chosen model. Its test perplexity is %s.%s"
          .formatted(plainVerdict(), Objective.PERPLEXITY.text(lstm(ModelNumbers.TEST)), bits());
    }
    String test = Objective.PERPLEXITY.text(cell(ModelNumbers.TEST));
    if (!models.expectsYardstick()) {
      return String.format(
          Locale.ROOT,
          "The chosen model has %,.0f parameters and a test perplexity of %s.%s",
          cell(ModelNumbers.PARAMETERS),
          test,
          bits());
    }
    if (finals().yardstick().isEmpty()) {
      return "The chosen model has a test perplexity of %s, but the LSTM could not be trained, so there is no comparison.%s"
          .formatted(test, bits());
    }
    return String.format(
        Locale.ROOT,
        "%s: test perplexity %s against %s (%.1f %% %s), with %,.0f parameters against %,.0f, and %.1f microseconds per token against %.1f.%s%s%s",
        verdict(),
        test,
        Objective.PERPLEXITY.text(lstm(ModelNumbers.TEST)),
        Math.abs(100 * gain()),
        gain() > 0 ? "lower" : "higher",
        cell(ModelNumbers.PARAMETERS),
        lstm(ModelNumbers.PARAMETERS),
        hasModels()
            ? cell(ModelNumbers.SCORING_MICROSECONDS)
            : 1e6 * cell(ModelNumbers.SECONDS_PER_TOKEN),
        hasModels()
            ? lstm(ModelNumbers.SCORING_MICROSECONDS)
            : 1e6 * cell(ModelNumbers.LSTM_SECONDS_PER_TOKEN),
        sizes() + bits(),
        estimate(),
        lstmWins()
            ? " The LSTM wins%s. Its model is in the run's folder best/yardstick."
                .formatted(gain() > -NOISE ? ", but within the noise" : "")
            : "");
  }

  /** A sentence on the sizes of both models, after a space; empty without a lookup. */
  private String sizes() {
    double index = TextIndex.bytes((int) cell(ModelNumbers.LOOKUP_TOKENS));
    return index == 0
        ? ""
        : " With its index, it takes %s against %s."
            .formatted(
                TextIndex.size(index + Float.BYTES * cell(ModelNumbers.PARAMETERS)),
                TextIndex.size(Float.BYTES * lstm(ModelNumbers.PARAMETERS)));
  }

  /** A sentence on the bits per byte of a raw text, after a space; otherwise empty. */
  private String bits() {
    if (Double.isNaN(cell(ModelNumbers.TEST_BITS))) {
      return "";
    }
    return " The model needs %s bits per byte of the test split, %sand gzip %s without having read the training split."
        .formatted(
            BitsPerByte.text(cell(ModelNumbers.TEST_BITS)),
            finals().yardstick().isEmpty() || isPlain()
                ? ""
                : "the LSTM %s, ".formatted(BitsPerByte.text(lstm(ModelNumbers.TEST_BITS))),
            BitsPerByte.text(cell(ModelNumbers.GZIP_BITS)));
  }

  /** Whether the finals chose the settings. Their table then shows the rates and the times. */
  private boolean hasModels() {
    return !finals().models().isEmpty();
  }

  /** Whether the finals chose an LSTM that has a lower test perplexity than the cell. */
  boolean lstmWins() {
    return hasModels() && gain() < 0;
  }

  private String rival() {
    if (Math.abs(handicap()) <= SAME_SIZE) {
      return models.found().isPresent()
          ? "a plain LSTM with as many parameters"
          : "an LSTM of the same size";
    }
    return String.format(
        Locale.ROOT,
        handicap() > 0
            ? "a smaller LSTM (%.0f %% fewer parameters)"
            : "a larger LSTM (%.0f %% more parameters)",
        Math.abs(100 * handicap()));
  }

  /** Explains why the time in the comparison differs from the time that the search used. */
  private String estimate() {
    double time = cell(TimeGoal.TIME.name());
    return Double.isNaN(time)
        ? ""
        : " These times come from one short test. The search judged the cell by %s = %s."
            .formatted(TimeGoal.TIME.name(), TimeGoal.TIME.text(time));
  }

  private String slowed() {
    int order = Double.compare(cell(ModelNumbers.LEARNING_RATE), lstm(ModelNumbers.LEARNING_RATE));
    return order == 0 || hasModels()
        ? ""
        : " (the %s needed a lower learning rate)".formatted(order < 0 ? "cell" : "LSTM");
  }

  double cell(String name) {
    return Objects.requireNonNullElse(finals().winner().get(name), Double.NaN);
  }

  /** A number of the LSTM; NaN if it diverged. */
  double lstm(String name) {
    return Objects.requireNonNullElse(finals().yardstick().get(name), Double.NaN);
  }
}
