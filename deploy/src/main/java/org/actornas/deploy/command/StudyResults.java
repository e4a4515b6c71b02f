package org.actornas.deploy.command;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.study.SearchFolders;
import org.actornas.deploy.study.StudyRecord;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.evidence.EvidenceReader;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.SearchRunner;

/** Ends a study: trains the best cell of all its finished searches, and reports on them. */
record StudyResults(
    Path study,
    StudyRecord record,
    SearchConfig.Study settings,
    SearchRunner runner,
    PrintStream out,
    PrintStream err) {

  /** Whether a study has reached its end before. */
  static boolean existIn(Path study) {
    return Files.exists(study.resolve("report.html")) || Files.exists(study.resolve("report-1"));
  }

  /**
   * Returns an {@link ExitCode}.
   *
   * @param stopped receives the step at which the study ends early
   */
  int write(boolean trains, Consumer<String> stopped)
      throws CommandException, SearchFailedException {
    List<Path> finished = new ArrayList<>();
    List<String> open = new ArrayList<>();
    for (String name : record.searches().keySet()) {
      if (RunDirectory.isComplete(study.resolve(name))) {
        finished.add(study.resolve(name));
      } else {
        open.add(name);
      }
    }
    if (finished.isEmpty()) {
      stopped.accept("its searches");
      return ExitCode.SEARCH_FAILED.code();
    }
    if (!open.isEmpty()) {
      err.println(
          Diagnostic.note(
                  "searches-unfinished",
                  "the report lacks the unfinished searches " + String.join(", ", open))
              .line());
    }
    List<List<Path>> groups =
        record.lists().varies()
            ? comparable(SearchFolders.distinct(finished, err::println))
            : List.of(finished);
    for (int i = 0; i < groups.size(); i++) {
      int trained = trains ? trainBest(groups.get(i)) : ExitCode.OK.code();
      if (trained != ExitCode.OK.code()) {
        stopped.accept("the training of the best architecture");
        return trained;
      }
      int reported =
          report(groups.get(i), groups.size() == 1 ? study : study.resolve("report-" + (i + 1)));
      if (reported != ExitCode.OK.code()) {
        return reported;
      }
    }
    return ExitCode.OK.code();
  }

  /** Variants with another search space or another vocabulary cannot share a report. */
  private List<List<Path>> comparable(List<Path> runs) throws CommandException {
    Map<Map<String, String>, List<Path>> groups = new LinkedHashMap<>();
    for (Path run : runs) {
      Map<String, String> shared = read(run).search().provenance().conditions();
      groups.computeIfAbsent(shared, any -> new ArrayList<>()).add(run);
    }
    if (groups.size() > 1) {
      err.printf(
          "the variants differ in their search space, program, objectives or data, so the study has %s reports%n",
          groups.size());
      if (Files.exists(study.resolve("report.html"))) {
        err.println(
            Diagnostic.note(
                    "report-outdated",
                    "%s has only the earlier searches".formatted(study.resolve("report.html")))
                .line());
      }
    }
    return List.copyOf(groups.values());
  }

  private int report(List<Path> runs, Path folder) {
    out.println();
    int code = report(runs, folder, record.against());
    if (code != ExitCode.USAGE.code() || record.against().isEmpty()) {
      return code;
    }
    // the row's searches may have failed, or belong to another report
    err.println(
        Diagnostic.note("reference-missing", "so this report compares only with random search")
            .line());
    return report(runs, folder, List.of());
  }

  private int report(List<Path> runs, Path folder, List<String> against) {
    List<String> arguments = new ArrayList<>(List.of("report", "--out", folder.toString()));
    arguments.addAll(List.of("--permutations", Integer.toString(settings.permutations())));
    against.forEach(row -> arguments.add("--against=" + row));
    runs.forEach(run -> arguments.add(run.toString()));
    return Nas.execute(runner, out, err, arguments.toArray(String[]::new));
  }

  /** Trains the best cell of all runs with {@code nas train}. */
  private int trainBest(List<Path> runs) throws CommandException {
    Map<Path, RunEvidence> evidence = new LinkedHashMap<>();
    for (Path run : runs) {
      evidence.put(run, read(run));
    }
    Map.Entry<Path, RunEvidence> best =
        Collections.min(evidence.entrySet(), Map.Entry.comparingByValue(RunEvidence.BEST_FIRST));
    Path run = best.getKey();
    if (best.getValue().bestCandidate().isEmpty()
        || Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      return ExitCode.OK.code();
    }
    out.printf(Locale.ROOT, "%nTraining the best architecture from scratch: %s%n", run);
    if (settings.retrainedCells() > 0) {
      out.println(
          "The retraining kept only scores, so this step exports the model. --no-training skips it.");
    }
    out.println();
    return Nas.execute(runner, out, err, "train", "--run", run.toString());
  }

  private RunEvidence read(Path directory) throws CommandException {
    try {
      return new EvidenceReader(err::println).results(Runs.at(directory));
    } catch (UnreadableRunException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    }
  }
}
