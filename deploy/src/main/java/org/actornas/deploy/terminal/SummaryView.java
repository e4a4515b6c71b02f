package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.Plan;
import org.actornas.runs.Presentation;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.Summary;
import org.actornas.runs.ValueTable;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;

/** Writes the sections of a search's result. Each one begins with an empty line, or has no line. */
public record SummaryView(Summary summary, Style style) {
  private static final int NAME = 22;
  private static final int VALUE = 9;
  private static final int NOTE = 20;
  private static final int MIN_BAR = 10;
  private static final int MAX_BAR = 40;

  /** The labels of files whose keys in JSON have other words. */
  private static final Map<String, String> FILE_LABELS =
      Map.of(
          "best cell",
          "picture",
          "trained model",
          "chosen model",
          "trained yardstick",
          "baseline model");

  /** Returns all sections, as {@code --verbose} shows them. */
  static List<String> lines(Summary summary, Style style) {
    SummaryView view = new SummaryView(summary, style);
    return Stream.of(
            view.headline(),
            view.best(),
            view.values(),
            view.finals(),
            view.constraints(),
            view.front(ResultTables.MOST_OF_FRONT),
            view.remarks(),
            view.paragraphs(
                "Invalid combinations", RunDiagnostics.invalid(summary.result()).stream().toList()),
            view.warnings(),
            view.time(),
            view.files(),
            view.conclusions(),
            view.sample())
        .flatMap(List::stream)
        .toList();
  }

  List<String> headline() {
    Summary.Run run = summary.run();
    boolean countsTrials = summary.result().ranksAllTrials();
    long length = countsTrials ? summary.result().trials() : run.epochs();
    String end =
        (run.complete() ? "finished in " : "stopped after ") + Numbers.duration(summary.elapsed());
    if (RunModel.hasBase(run.folder())) {
      return List.of("", style.bold("Training " + end));
    }
    return spaced(
        WordWrap.lines(
            style.bold("Search " + end)
                + "   %s, %d %s, seed %d"
                    .formatted(
                        strategy(summary.result().plan()),
                        length,
                        (countsTrials ? "trial" : "epoch") + (length == 1 ? "" : "s"),
                        summary.result().plan().seed()),
            style.width(),
            2));
  }

  List<String> best() {
    return summary.presentation().notation().map(this::inOneLine).orElseGet(this::choices);
  }

  String titleOfChoices() {
    return summary.result().missesConstraints()
        ? "Closest architecture (none meets the constraints)"
        : "Best architecture";
  }

  private List<String> choices() {
    if (summary.best().isEmpty()) {
      return titled(
          titleOfChoices(),
          List.of(
              summary.samples().scored() == 0
                  ? "  none: no architecture was evaluated yet"
                  : "  none: each trial has failed"));
    }
    return titled(
        titleOfChoices(),
        summary.choices(summary.best().get().architecture()).entrySet().stream()
            .map(choice -> named(choice.getKey()) + Printable.of(String.valueOf(choice.getValue())))
            .toList());
  }

  Optional<Diagnostic> boundHint() {
    return BoundHint.about(summary.result());
  }

  private List<String> inOneLine(Function<Architecture, String> notation) {
    String noun = summary.presentation().noun();
    String line =
        summary
            .best()
            .map(
                best ->
                    named(Presentation.subject(best, noun)) + notation.apply(best.architecture()))
            .orElse(named("best " + noun) + "none: no %s was evaluated yet".formatted(noun));
    return spaced(WordWrap.lines(line, style.width(), 2 + NAME));
  }

  List<String> values() {
    ValueTable table = summary.presentation().table(summary);
    List<ValueTable.Row> rows =
        table.rows().stream().filter(row -> !Double.isNaN(row.value())).toList();
    double largest =
        rows.stream().mapToDouble(ValueTable.Row::value).filter(Double::isFinite).max().orElse(1);
    List<String> lines = new ArrayList<>();
    for (ValueTable.Row row : rows) {
      String value = value(row.name(), summary.objective().text(row.value()));
      lines.add(
          (value + "  " + bar(row.value(), largest) + Printable.of(row.remark())).stripTrailing());
    }
    table.notes().forEach(note -> lines.addAll(wrapped(note, 2)));
    return titled(table.title(), lines);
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

  private List<String> finals() {
    return summary
        .result()
        .finalsTable()
        .map(
            finals ->
                titled(FinalsTable.TITLE, indented(ResultTables.finals(finals, style.width() - 2))))
        .orElse(List.of());
  }

  List<String> constraints() {
    RunSnapshot result = summary.result();
    if (result.missesConstraints()) {
      return List.of(); // that is a warning
    }
    boolean trailsMean =
        result
            .compared()
            .best()
            .filter(
                best ->
                    summary.objective().cost(summary.objective().of(best.report()))
                        > summary.objective().cost(summary.samples().values().mean()))
            .isPresent();
    return paragraphs(
        "Constraints",
        result
            .feasibility()
            .map(text -> trailsMean ? List.of(text, TradeOffs.BEST_AND_MEAN) : List.of(text))
            .orElse(List.of()));
  }

  List<String> front(int most) {
    List<String> front = new ResultTables(summary.result(), summary.run().folder()).front(most);
    return front.isEmpty() ? front : titled(front.get(0), indented(front.subList(1, front.size())));
  }

  List<String> remarks() {
    return indented(RemarkLines.of(summary.result(), style));
  }

  private List<String> warnings() {
    return spaced(
        Stream.concat(summary.warnings().stream(), boundHint().stream())
            .flatMap(one -> wrapped(one.line(), 4).stream())
            .toList());
  }

  public List<String> time() {
    Map<String, Duration> busy = new LinkedHashMap<>();
    summary
        .cost()
        .phases()
        .forEach(
            (phase, spent) ->
                busy.merge(phase.label(summary.result().objectives()), spent, Duration::plus));
    busy.values().removeIf(spent -> spent.compareTo(Duration.ZERO) <= 0);
    if (busy.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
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
    return titled("Time", lines);
  }

  private List<String> files() {
    return titled(
        "Files",
        summary.run().files().entrySet().stream()
            .map(
                file ->
                    named(FILE_LABELS.getOrDefault(file.getKey(), file.getKey())) + file.getValue())
            .toList());
  }

  private List<String> conclusions() {
    return summary.presentation().conclusions(summary).entrySet().stream()
        .flatMap(one -> paragraphs(one.getKey(), one.getValue()).stream())
        .toList();
  }

  public List<String> sample() {
    if (summary.result().finals().isEmpty()) {
      return List.of();
    }
    return paragraphs(
        "The model writes",
        summary.presentation().sample(summary.run().folder()).stream()
            .filter(line -> !line.isBlank())
            .map(line -> line.replace("\t", "    "))
            .toList());
  }

  /** Returns the commands that the user may want to run next. */
  static List<String> nextSteps(Summary summary, Style style) {
    SummaryView view = new SummaryView(summary, style);
    Summary.Run run = summary.run();
    Map<String, List<String>> commands =
        new LinkedHashMap<>(
            run.complete()
                ? summary.presentation().nextCommands(run.folder())
                : afterStop(summary));
    commands.put("see all details", List.of("show", run.folder().toString()));
    return view.titled(
        "Next",
        commands.entrySet().stream()
            .map(
                command ->
                    view.named(command.getKey())
                        + SuggestedCommand.of(command.getValue().toArray(String[]::new)))
            .toList());
  }

  private static Map<String, List<String>> afterStop(Summary summary) {
    String run = summary.run().folder().toString();
    Map<String, List<String>> commands = new LinkedHashMap<>();
    if (summary.result().leader().isPresent()) {
      commands.putAll(summary.result().presentation().commandsOfUnfinished(run));
    }
    commands.put("continue the search", List.of("resume", run));
    return commands;
  }

  List<String> paragraphs(String title, List<String> texts) {
    return titled(title, texts.stream().flatMap(text -> wrapped(text, 4).stream()).toList());
  }

  List<String> wrapped(String text, int indent) {
    return WordWrap.lines("  " + Printable.of(text), style.width(), indent);
  }

  List<String> titled(String title, List<String> lines) {
    return lines.isEmpty()
        ? lines
        : Stream.concat(Stream.of("", "  " + style.bold(Printable.of(title))), lines.stream())
            .toList();
  }

  static List<String> spaced(List<String> lines) {
    return lines.isEmpty() ? lines : Stream.concat(Stream.of(""), lines.stream()).toList();
  }

  static List<String> indented(List<String> lines) {
    return lines.stream().map(line -> ("  " + line).stripTrailing()).toList();
  }

  private String value(String name, String value) {
    return named(name) + " ".repeat(Math.max(0, VALUE - value.length())) + value;
  }

  private String named(String name) {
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
