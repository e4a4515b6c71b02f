package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.deploy.folder.ShownPhase;
import org.actornas.deploy.folder.Summary;
import org.actornas.deploy.text.Printable;
import org.actornas.deploy.text.Style;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Work;

/** Shows the result of a search as a page of text. */
final class SummaryView {
  private static final int NAME = 22;
  private static final int VALUE = 9;
  private static final int NOTE = 20;
  private static final int MIN_BAR = 10;
  private static final int MAX_BAR = 40;

  private final Summary summary;
  private final Style style;
  private final List<String> lines = new ArrayList<>();

  private SummaryView(Summary summary, Style style) {
    this.summary = summary;
    this.style = style;
  }

  /**
   * Returns the lines of the page: the best architecture, its results, any warnings, the time taken
   * and the output files.
   */
  static List<String> lines(Summary summary, Style style) {
    SummaryView view = new SummaryView(summary, style);
    view.headline();
    if (summary.corpus().isPresent()) {
      view.cell();
      view.perplexities(summary.corpus().get());
    } else {
      view.choices();
      view.rewards();
      view.trials();
    }
    view.doubts();
    view.time();
    view.files();
    return view.lines;
  }

  private void headline() {
    Summary.Run run = summary.run();
    String end = run.complete() ? "finished in " : "stopped after ";
    lines.add("");
    lines.addAll(
        WordWrap.lines(
            style.bold("Search " + end + Numbers.duration(summary.elapsed()))
                + "   %s, %d %s, seed %d"
                    .formatted(
                        run.strategy(),
                        run.epochs(),
                        run.epochs() == 1 ? "epoch" : "epochs",
                        run.seed()),
            style.width(),
            2));
  }

  private void choices() {
    title("Best architecture");
    if (summary.choices().isEmpty()) {
      lines.add(
          summary.samples().scored() == 0
              ? "  none: no architecture was evaluated yet"
              : "  none: each evaluation has failed");
    }
    summary
        .choices()
        .forEach((name, choice) -> lines.add(named(name) + Printable.of(String.valueOf(choice))));
  }

  private void rewards() {
    Summary.Samples samples = summary.samples();
    if (summary.best().isEmpty()) {
      return;
    }
    title("Reward");
    String numbers =
        summary.best().flatMap(Trial::report).stream()
            .flatMap(report -> report.numbers().stream())
            .map(
                number -> Printable.of(number.name()) + " " + NumberText.fourDigits(number.value()))
            .collect(Collectors.joining(", "));
    lines.add(
        (value("best", NumberText.fourDigits(summary.best().get().reward())) + "  " + numbers)
            .stripTrailing());
    if (summary.trials().complete() == 0) {
      return;
    }
    lines.add(
        value(
                "mean of %d".formatted(summary.trials().complete()),
                NumberText.fourDigits(samples.results().mean()))
            + "  "
            + NumberText.fourDigits(samples.results().min())
            + " to "
            + NumberText.fourDigits(samples.results().max()));
  }

  /** Says what the numbers of {@link #rewards} count, and why the search has ended. */
  private void trials() {
    Summary.Trials trials = summary.trials();
    List<String> notes = new ArrayList<>();
    trials.ranked().stream()
        .limit(1)
        .filter(best -> best.counted() > 1)
        .forEach(
            best ->
                notes.add(
                    "The best reward is the mean of %d evaluations.".formatted(best.counted())));
    if (trials.stopped() > 0) {
      notes.add(
          "%d of %d evaluations were stopped early. They rank below the complete ones, and the mean leaves them out."
              .formatted(trials.stopped(), summary.samples().scored()));
    }
    if (trials.exhausted()) {
      notes.add("The search space is exhausted: each of its architectures was evaluated.");
    }
    notes.forEach(note -> lines.addAll(WordWrap.lines("  " + note, style.width(), 2)));
  }

  private void cell() {
    lines.add("");
    lines.addAll(
        WordWrap.lines(
            named("best cell")
                + summary
                    .best()
                    .map(best -> best.architecture().text())
                    .orElse("none: no cell was evaluated yet"),
            style.width(),
            2 + NAME));
  }

  private void perplexities(CorpusEvidence corpus) {
    Summary.Samples samples = summary.samples();
    boolean isOnMinibatch = summary.bestMeasuredOn().equals("minibatch");
    title(isOnMinibatch ? "Validation perplexity" : "Perplexity of the whole validation split");
    perplexity(
        "best cell", summary.bestPerplexity(), corpus, isOnMinibatch ? "on one minibatch" : "");
    int averaged = samples.distinct() - samples.infinite();
    if (samples.distinct() > 1 || samples.scored() == 1) {
      perplexity(
          samples.scored() < samples.planned()
              ? "mean of %d of %d".formatted(averaged, samples.planned())
              : averaged < samples.scored()
                  ? "mean of %d cells".formatted(averaged)
                  : "mean of %d sampled".formatted(samples.scored()),
          samples.results().mean(),
          corpus,
          NumberText.perplexity(samples.results().min())
              + " to "
              + NumberText.perplexity(samples.results().max()));
      perplexity("median", samples.results().median(), corpus, "");
    }
    perplexity(
        "word frequencies only",
        corpus.unigramPerplexity(),
        corpus,
        isOnMinibatch ? "on the whole split" : "");
    if (samples.estimated() && samples.distinct() > Work.Score.FINALISTS) {
      lines.addAll(
          WordWrap.lines(
              "  Cells that could not win have estimated perplexities.", style.width(), 2));
    }
  }

  private void perplexity(String name, double value, CorpusEvidence corpus, String note) {
    if (Double.isNaN(value)) {
      return;
    }
    double largest =
        DoubleStream.of(
                summary.bestPerplexity(),
                summary.samples().results().mean(),
                summary.samples().results().median(),
                corpus.unigramPerplexity())
            .filter(Double::isFinite)
            .max()
            .orElse(value);
    int room = Math.min(MAX_BAR, style.width() - 2 - NAME - VALUE - 2 - NOTE);
    String bar =
        room < MIN_BAR
            ? ""
            : style.bar(1, (int) Math.max(1, Math.min(room, Math.round(room * value / largest))));
    lines.add(
        (value(name, NumberText.perplexity(value)) + "  " + bar + "  " + note).stripTrailing());
  }

  private void doubts() {
    if (!summary.doubts().isEmpty()) {
      lines.add("");
      lines.add("  " + style.warning("Reasons to doubt this result"));
      for (String doubt : summary.doubts()) {
        lines.addAll(WordWrap.lines("  - " + Printable.of(doubt), style.width(), 4));
      }
    }
  }

  private void time() {
    List<ShownPhase> busy =
        summary.cost().phases().keySet().stream()
            .filter(phase -> spent(phase).compareTo(Duration.ZERO) > 0)
            .toList();
    if (busy.isEmpty()) {
      return;
    }
    title("Time");
    double total = Math.max(1, summary.elapsed().toMillis());
    for (ShownPhase phase : busy) {
      lines.add(
          value(phase.label(), Numbers.duration(spent(phase)))
              + String.format(Locale.ROOT, "  %3.0f %%", 100 * spent(phase).toMillis() / total));
    }
    if (summary.cost().tokens() == 0) {
      return; // a program has evaluated the architectures
    }
    lines.add(
        value("tokens", Numbers.rough((double) summary.cost().tokens()))
            + "  "
            + Numbers.rough(1000 * summary.cost().tokens() / total)
            + " a second");
  }

  private Duration spent(ShownPhase phase) {
    return summary.cost().phases().getOrDefault(phase, Duration.ZERO);
  }

  private void files() {
    if (!summary.run().files().isEmpty()) {
      title("Files");
      summary.run().files().forEach((name, path) -> lines.add(named(name) + path));
    }
  }

  /** Returns the commands that the user may want to run next. */
  static List<String> nextSteps(Summary summary, Style style) {
    Summary.Run run = summary.run();
    String folder = run.folder().toString();
    Map<String, String> commands = new LinkedHashMap<>();
    if (run.complete() && summary.corpus().isEmpty()) {
      commands.put(
          "compare all results",
          SuggestedCommand.of("web", String.valueOf(run.folder().toAbsolutePath().getParent())));
      if (summary.run().files().containsKey(Summary.CELL_PICTURE)) {
        commands.put("train the best cell", SuggestedCommand.of("train", "--run", folder));
      }
    } else if (run.complete()) {
      commands.put("train the best cell", SuggestedCommand.of("train", "--run", folder));
      commands.put("see what it learned", SuggestedCommand.of("report", folder));
    } else {
      commands.put("continue the search", SuggestedCommand.of("run", "--resume", folder));
    }
    List<String> lines = new ArrayList<>(List.of("", "  " + style.bold("Next")));
    commands.forEach((purpose, command) -> lines.add(named(purpose, style) + command));
    return lines;
  }

  private void title(String title) {
    lines.add("");
    lines.add("  " + style.bold(title));
  }

  private String value(String name, String value) {
    return named(name) + " ".repeat(Math.max(0, VALUE - value.length())) + value;
  }

  private String named(String name) {
    return named(name, style);
  }

  private static String named(String name, Style style) {
    String shown = Printable.of(name);
    return "  " + style.dim(shown) + " ".repeat(Math.max(1, NAME - shown.length()));
  }
}
