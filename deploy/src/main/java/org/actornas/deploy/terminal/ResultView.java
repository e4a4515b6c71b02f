package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.Summary;
import org.actornas.search.text.Style;

/** Fits the result of a search on one screen. {@code nas show} has what it leaves out. */
final class ResultView {
  private static final int HEIGHT = 30;
  private static final int WIDTH = 100;
  private static final int MOST_LISTED_CHOICES = 6;
  private static final int FEWEST_OF_FRONT = 3;

  /** An empty line, the title and four lines of text. */
  private static final int SAMPLE_LINES = 6;

  /** The notes that belong to the result. The others repeat a section, or are details. */
  private static final Set<String> NOTES =
      Set.of("model-missing", "model-moved", "trials-invalid", "proposals-replaced");

  private final Summary summary;
  private final SummaryView view;

  private ResultView(Summary summary, Style style) {
    this.summary = summary;
    this.view = new SummaryView(summary, style);
  }

  /**
   * Returns what was chosen, how good it is, the warnings, and a sample.
   *
   * @param reserved the lines of the screen that the caller needs for the next commands
   */
  static List<String> lines(Summary summary, Style style, int reserved) {
    int width = Math.min(WIDTH, style.width());
    // A narrow terminal gets the same text in more lines.
    int height = HEIGHT * WIDTH / width - reserved;
    return new ResultView(summary, style.withWidth(width))
        .fitted(height).stream().map(line -> WordWrap.cut(line, width)).toList();
  }

  private List<String> fitted(int height) {
    Optional<ResultTable> comparison = summary.presentation().comparison(summary.result());
    List<String> chosen = new ArrayList<>(chosen());
    List<String> numbers = new ArrayList<>(comparison.map(this::table).orElseGet(view::values));
    List<String> constraints = new ArrayList<>(view.constraints());
    List<String> front = new ArrayList<>();
    List<String> remarks = new ArrayList<>(view.remarks());
    List<String> diagnostics = new ArrayList<>(diagnostics());
    List<String> caution = notes(Set.of("model-contains-text", "lookup-offered")).toList();
    List<String> sample = new ArrayList<>(view.sample().stream().limit(SAMPLE_LINES).toList());
    List<List<String>> sections =
        List.of(
            view.headline(),
            chosen,
            numbers,
            constraints,
            front,
            remarks,
            diagnostics,
            diagnostics.isEmpty() ? SummaryView.spaced(caution) : caution,
            sample);

    int excess = sections.stream().mapToInt(List::size).sum() - height;
    for (; excess > 0 && sample.size() > 3; excess--) {
      sample.remove(sample.size() - 1);
    }

    boolean hasFront = comparison.isEmpty() && !summary.result().front().isEmpty();
    int ofFront = hasFront ? view.front(FEWEST_OF_FRONT).size() + 1 : 0;
    excess += ofFront;
    // the least important section first
    for (List<String> section : List.of(remarks, constraints, sample)) {
      if (excess > 0) {
        excess -= section.size();
        section.clear();
      }
    }
    if (hasFront) {
      front.addAll(excess <= 0 ? view.front(FEWEST_OF_FRONT - excess) : List.of(""));
      front.add("  The run's %s has the whole Pareto front.".formatted(RunFile.FRONT));
      excess += front.size() - ofFront;
    }
    excess = shorten(chosen, 7, excess);
    excess = shorten(numbers, 6, excess);
    var _ = shorten(diagnostics, 3, excess);
    return sections.stream().flatMap(List::stream).toList();
  }

  /** Replaces the last lines of a section by their number, and returns the excess that is left. */
  private static int shorten(List<String> section, int least, int excess) {
    int saved = Math.min(excess, section.size() - least);
    if (saved <= 0) {
      return excess;
    }
    section.subList(section.size() - saved - 1, section.size()).clear();
    section.add("  ... and %d more lines, which nas show has".formatted(saved + 1));
    return excess - saved;
  }

  private List<String> chosen() {
    Optional<String> inWords = text("chosen");
    if (inWords.isPresent()) {
      return SummaryView.spaced(view.wrapped(inWords.get(), 2));
    }
    Map<String, Object> choices =
        summary
            .best()
            .filter(any -> summary.presentation().notation().isEmpty())
            .map(best -> summary.choices(best.architecture()))
            .orElse(Map.of());
    return choices.size() <= MOST_LISTED_CHOICES
        ? view.best()
        : view.titled(
            view.titleOfChoices(),
            view.wrapped(
                choices.entrySet().stream()
                    .map(choice -> choice.getKey() + "=" + choice.getValue())
                    .collect(Collectors.joining(", ")),
                2));
  }

  private List<String> table(ResultTable table) {
    List<String> lines = new ArrayList<>(SummaryView.indented(TextTable.lines(table)));
    lines.set(0, view.style().dim(lines.get(0)));
    lines.set(1, view.style().bold(lines.get(1)));
    if (!table.caption().isEmpty()) {
      lines.addAll(view.wrapped(table.caption(), 2));
    }
    if (table.rows().size() == 1) {
      text("frequencies").ifPresent(rival -> lines.addAll(view.wrapped(rival, 2)));
    }
    return SummaryView.spaced(lines);
  }

  private Optional<String> text(String code) {
    return summary.diagnostics().stream()
        .filter(one -> one.code().equals(code))
        .map(Diagnostic::text)
        .findFirst();
  }

  private List<String> diagnostics() {
    Stream<String> warnings =
        summary.warnings().stream()
            .flatMap(one -> view.wrapped(one.line(), 4).stream())
            .map(view.style()::warning);
    Stream<String> hint =
        view.boundHint().stream().flatMap(one -> view.wrapped(one.line(), 4).stream());
    return SummaryView.spaced(
        Stream.of(warnings, notes(NOTES), hint).flatMap(lines -> lines).toList());
  }

  private Stream<String> notes(Set<String> codes) {
    return summary.diagnostics().stream()
        .filter(one -> !one.isWarning() && codes.contains(one.code()))
        .flatMap(one -> view.wrapped(one.line(), 4).stream());
  }
}
