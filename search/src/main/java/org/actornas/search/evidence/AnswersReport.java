package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.report.ReportFiles;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.results.RunAnswer;

/** The report on runs that have each shrunk a model, but whose searches cannot be compared. */
final class AnswersReport {
  private static final String CAPTION =
      "The runs differ in their models, data or bounds. Each was measured on its own rows and its own machine. Of a run with several bounds, this is the model of the largest.";
  private static final List<String> HEAD =
      List.of("run", "model", "number", "original", "smaller", "remark");

  private AnswersReport() {}

  /** Writes nothing unless each run has an answer. */
  static Optional<RunReport> write(Path directory, List<Path> runs, Plan.Reader plans)
      throws IOException, UnreadableRunException {
    List<List<String>> rows = new ArrayList<>();
    List<String> sentences = new ArrayList<>();
    for (Path folder : runs) {
      Run run = new Run(folder, plans);
      Optional<RunAnswer> answer = run.answer();
      if (answer.isEmpty()) {
        return Optional.empty();
      }
      String title = answer.get().title();
      List<RunAnswer.Change> changes = answer.get().changes();
      changes.forEach(
          one ->
              rows.add(
                  List.of(run.name(), title, one.name(), one.before(), one.after(), one.remark())));
      sentences.add(
          changes.stream()
              .map(one -> "%s %s to %s".formatted(one.name(), one.before(), one.after()))
              .collect(Collectors.joining(", ", "%s (%s): ".formatted(title, run.name()), ".")));
      if (!answer.get().fault().isEmpty()) {
        rows.add(List.of(run.name(), title, "fault", "", "", answer.get().fault()));
        sentences.add(answer.get().fault());
      }
    }
    Path page =
        ReportFiles.write(
            directory, new ResultTable("smaller-models", "Smaller models", CAPTION, HEAD, rows));
    return Optional.of(new RunReport(page, CAPTION, List.of(), sentences));
  }
}
