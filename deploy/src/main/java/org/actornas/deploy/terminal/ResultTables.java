package org.actornas.deploy.terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.supernet.SupernetWords;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.RunSnapshot;
import org.actornas.search.text.Printable;

/** Shows ranked architectures with their objectives, constrained numbers and choices. */
public final class ResultTables {
  static final int MOST_OF_FRONT = 20;
  private static final int MOST_DECISION_COLUMNS = 12;

  private final RunSnapshot run;
  private final List<Objective> numbers;
  private final List<String> decisions;
  private final boolean hasOutput;

  public ResultTables(RunSnapshot run, Path folder) {
    this.run = run;
    // actornas.shrink has a decision for each layer, which makes the lines unreadable
    List<String> names = run.problem().space().names();
    boolean isWide =
        run.problem().schedule().hasFixedWeights() && names.size() > MOST_DECISION_COLUMNS;
    decisions = isWide ? List.of() : names;
    numbers = TradeOffs.numbers(run.shown());
    hasOutput = run.ranksAllTrials() && Files.isDirectory(RunFile.EVALUATIONS.in(folder));
  }

  /** Returns the line above a table of trials like this one; empty if they need no explanation. */
  public Optional<String> caption(Trial trial) {
    return run.presentation().measuredOn(trial).map(data -> "Measured on " + data + ":");
  }

  /** Returns the table of the best architectures. */
  public List<String> best() {
    Optional<String> title = run.best().flatMap(this::caption);
    return Stream.concat(
            title.stream(), table("best ", run.top(), run.presentation().notation()).stream())
        .toList();
  }

  /** Returns a problem's own table, between its title and its caption. */
  public static List<String> lines(ResultTable table) {
    return Stream.of(List.of(table.title()), TextTable.lines(table), List.of(table.caption()))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns what the finals chose, the table of their models, and its caption. */
  public static List<String> finals(FinalsTable finals, int width) {
    if (finals.rows().size() == 1) {
      return WordWrap.lines(finals.chosen(), width, 0);
    }
    List<List<String>> rows =
        Stream.concat(Stream.of(finals.head()), finals.rows().stream()).toList();
    List<String> table = TextTable.lines(rows);
    if (table.stream().anyMatch(line -> line.length() > width)) {
      table = TextTable.lines(rows.stream().map(row -> row.subList(0, row.size() - 1)).toList());
    }
    return Stream.of(
            WordWrap.lines(finals.chosen(), width, 0),
            List.of(""),
            table,
            WordWrap.lines(finals.caption(), width, 0))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a title and the table of the Pareto front; empty if there is no front. */
  public List<String> front() {
    return front(MOST_OF_FRONT);
  }

  /** Spreads at most so many rows along the front. */
  List<String> front(int most) {
    List<Ranking.Entry> front = run.front();
    if (front.isEmpty()) {
      return List.of();
    }
    String weights = " " + SupernetWords.of(run.problem().schedule().shared()).shared();
    String title =
        "Pareto front%s%s: %s"
            .formatted(
                run.ranksAllTrials()
                    ? ""
                    : " of the final candidates"
                        + (run.presentation().program().isPresent() ? weights : ""),
                front.size() > most ? " (%d of %d shown)".formatted(most, front.size()) : "",
                Printable.of(TradeOffs.goals(run.objectives())));
    // an architecture with written forms, such as a cell, has too many decisions for columns
    Optional<Function<Architecture, String>> notation = run.presentation().notation();
    if (notation.isEmpty() && !run.presentation().forms().isEmpty()) {
      notation = Optional.of(Architecture::text);
    }
    return Stream.concat(
            Stream.of(title), table("", TradeOffs.spread(front, most), notation).stream())
        .toList();
  }

  private List<String> table(
      String prefix,
      List<Ranking.Entry> entries,
      Optional<Function<Architecture, String>> notation) {
    List<String> head = new ArrayList<>(numbers.stream().map(Objective::name).toList());
    head.set(0, prefix + head.get(0));
    if (notation.isPresent()) {
      head.add(run.presentation().noun());
    } else {
      head.addAll(decisions);
    }
    if ((notation.isEmpty() && run.ranksAllTrials()) || hasOutput) {
      head.add("output");
    }
    List<String> lines =
        new ArrayList<>(
            TextTable.lines(
                Stream.concat(Stream.of(head), entries.stream().map(entry -> row(entry, notation)))
                    .toList()));
    if (decisions.size() < run.problem().space().names().size()) {
      lines.add("The decisions are too many for columns. nas show --csv has them.");
    }
    return lines;
  }

  /** A hyphen means that the decision does not apply, or that there is no output. */
  private List<String> row(Ranking.Entry entry, Optional<Function<Architecture, String>> notation) {
    List<String> row = new ArrayList<>();
    numbers.forEach(number -> row.add(number.text(number.of(entry.report()))));
    row.set(0, row.get(0) + remarks(entry));
    if (notation.isPresent()) {
      row.add(notation.get().apply(entry.architecture()));
    } else {
      Map<String, Object> choices = run.problem().space().choicesOf(entry.architecture());
      decisions.forEach(name -> row.add(choices.getOrDefault(name, "-").toString()));
    }
    if ((notation.isEmpty() && run.ranksAllTrials()) || hasOutput) {
      row.add(hasOutput ? RunFile.EVALUATIONS + "/" + entry.step() : "-");
    }
    return row;
  }

  private String remarks(Ranking.Entry entry) {
    return (entry.counted() > 1 ? " (mean of %d)".formatted(entry.counted()) : "")
        + (entry.unstable() ? " (a repeat failed)" : "")
        + (entry.report().stopped()
            ? " (stopped)"
            : run.objectives().accepts(entry.report()) ? "" : " (misses a constraint)");
  }
}
