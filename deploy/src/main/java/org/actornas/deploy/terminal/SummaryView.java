package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.Plan;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.Summary;
import org.actornas.runs.ValueTable;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;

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
    summary.presentation().notation().ifPresentOrElse(view::inOneLine, view::choices);
    view.values(summary.presentation().table(summary));
    summary.result().finalsTable().ifPresent(view::finals);
    view.tradeOffs();
    view.remarks();
    view.doubts();
    view.time();
    view.files();
    summary.presentation().conclusions(summary).forEach(view::paragraphs);
    return view.lines;
  }

  private void headline() {
    Summary.Run run = summary.run();
    boolean countsTrials = summary.result().ranksAllTrials();
    long length = countsTrials ? summary.result().trials() : run.epochs();
    String end = run.complete() ? "finished in " : "stopped after ";
    lines.add("");
    if (RunModel.hasBase(run.folder())) {
      lines.add(style.bold("Training " + end + Numbers.duration(summary.elapsed())));
      return;
    }
    lines.addAll(
        WordWrap.lines(
            style.bold("Search " + end + Numbers.duration(summary.elapsed()))
                + "   %s, %d %s, seed %d"
                    .formatted(
                        strategy(summary.result().plan()),
                        length,
                        (countsTrials ? "trial" : "epoch") + (length == 1 ? "" : "s"),
                        summary.result().plan().seed()),
            style.width(),
            2));
  }

  private void choices() {
    title(
        summary.result().missesConstraints()
            ? "Closest architecture (none meets the constraints)"
            : "Best architecture");
    if (summary.best().isEmpty()) {
      lines.add(
          summary.samples().scored() == 0
              ? "  none: no architecture was evaluated yet"
              : "  none: each evaluation has failed");
      return;
    }
    summary
        .choices(summary.best().get().architecture())
        .forEach((name, choice) -> lines.add(named(name) + Printable.of(String.valueOf(choice))));
    BoundHint.of(summary.result().problem().space(), summary.best().get().architecture())
        .ifPresent(
            hint -> lines.addAll(WordWrap.lines("  " + Printable.of(hint), style.width(), 2)));
  }

  private void inOneLine(Function<Architecture, String> notation) {
    String noun = summary.presentation().noun();
    String best =
        summary
            .best()
            .map(Trial::architecture)
            .map(notation)
            .orElse("none: no %s was evaluated yet".formatted(noun));
    lines.add("");
    lines.addAll(WordWrap.lines(named("best " + noun) + best, style.width(), 2 + NAME));
  }

  private void values(ValueTable table) {
    List<ValueTable.Row> rows =
        table.rows().stream().filter(row -> !Double.isNaN(row.value())).toList();
    if (!rows.isEmpty()) {
      title(table.title());
    }
    double largest =
        rows.stream().mapToDouble(ValueTable.Row::value).filter(Double::isFinite).max().orElse(1);
    for (ValueTable.Row row : rows) {
      String value = value(row.name(), summary.objective().text(row.value()));
      lines.add(
          (value + "  " + bar(row.value(), largest) + Printable.of(row.remark())).stripTrailing());
    }
    table
        .notes()
        .forEach(note -> lines.addAll(WordWrap.lines("  " + Printable.of(note), style.width(), 2)));
  }

  /** Bars compare the values with a yardstick, so there are none without one. */
  private String bar(double value, double largest) {
    if (summary.result().yardstick().isEmpty()) {
      return "";
    }
    int room = Math.min(MAX_BAR, style.width() - 2 - NAME - VALUE - 2 - NOTE);
    int length = (int) Math.max(1, Math.min(room, Math.round(room * value / largest)));
    return (room < MIN_BAR ? "" : style.bar(1, length)) + "  ";
  }

  private void finals(FinalsTable finals) {
    title(FinalsTable.TITLE);
    ResultTables.finals(finals, style.width() - 2)
        .forEach(line -> lines.add(("  " + line).stripTrailing()));
  }

  private void tradeOffs() {
    RunSnapshot result = summary.result();
    if (!result.missesConstraints()) { // otherwise it is a doubt
      boolean trailsMean =
          result
              .compared()
              .best()
              .filter(
                  best ->
                      summary.objective().cost(summary.objective().of(best.report()))
                          > summary.objective().cost(summary.samples().values().mean()))
              .isPresent();
      result
          .feasibility()
          .ifPresent(
              text ->
                  paragraphs(
                      "Constraints",
                      trailsMean ? List.of(text, TradeOffs.BEST_AND_MEAN) : List.of(text)));
    }
    List<String> front = new ResultTables(result, summary.run().folder()).front();
    if (!front.isEmpty()) {
      title(front.get(0));
      front.stream().skip(1).forEach(line -> lines.add("  " + line));
    }
  }

  private void remarks() {
    RemarkLines.of(summary.result(), style)
        .forEach(line -> lines.add(("  " + line).stripTrailing()));
    RunDiagnostics.invalid(summary.result())
        .ifPresent(text -> paragraphs("Invalid combinations", List.of(text)));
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
    Map<String, Duration> busy = new LinkedHashMap<>();
    summary
        .cost()
        .phases()
        .forEach(
            (phase, spent) ->
                busy.merge(phase.label(summary.result().objectives()), spent, Duration::plus));
    busy.values().removeIf(spent -> spent.compareTo(Duration.ZERO) <= 0);
    if (busy.isEmpty()) {
      return;
    }
    title("Time");
    double total = Math.max(1, summary.elapsed().toMillis());
    for (Map.Entry<String, Duration> phase : busy.entrySet()) {
      lines.add(
          value(phase.getKey(), Numbers.duration(phase.getValue()))
              + String.format(
                  Locale.ROOT, "  %3.0f %%", 100 * phase.getValue().toMillis() / total));
    }
    for (Map.Entry<String, Long> work : summary.cost().amounts().entrySet()) {
      double amount = work.getValue().doubleValue();
      if (amount > 0) {
        lines.add(
            "%s  %s a second"
                .formatted(
                    value(work.getKey(), Numbers.rough(amount)),
                    Numbers.rough(1000 * amount / total)));
      }
    }
  }

  private void paragraphs(String title, List<String> texts) {
    title(title);
    texts.forEach(
        text -> lines.addAll(WordWrap.lines("  " + Printable.of(text), style.width(), 4)));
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
    Map<String, List<String>> commands =
        run.complete() ? summary.presentation().nextCommands(run.folder()) : afterStop(summary);
    List<String> lines = new ArrayList<>(List.of("", "  " + style.bold("Next")));
    commands.forEach(
        (purpose, words) ->
            lines.add(named(purpose, style) + SuggestedCommand.of(words.toArray(String[]::new))));
    return lines;
  }

  private static Map<String, List<String>> afterStop(Summary summary) {
    String run = summary.run().folder().toString();
    Map<String, List<String>> commands = new LinkedHashMap<>();
    if (summary.result().leader().isPresent()) {
      commands.put("let the model write", List.of("generate", run));
    }
    commands.put("continue the search", List.of("resume", run));
    return commands;
  }

  private void title(String title) {
    lines.add("");
    lines.add("  " + style.bold(Printable.of(title)));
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

  /** Names any reconstruction loss but the default, so that the searches of a study differ. */
  private static String strategy(Plan plan) {
    ReconstructionForm loss = plan.policy().reconstruction().form();
    return plan.strategy().usesMemory() && loss != ReconstructionForm.RECALL
        ? "%s (%s)".formatted(plan.strategyName(), loss.label())
        : plan.strategyName();
  }
}
