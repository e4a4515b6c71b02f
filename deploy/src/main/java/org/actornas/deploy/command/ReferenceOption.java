package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.List;
import org.actornas.deploy.study.StudyLists;
import org.actornas.deploy.study.StudyRun;
import org.actornas.search.config.StrategyReference;
import picocli.CommandLine.Option;

/** The option that names the rows with which a report compares the others. */
final class ReferenceOption {
  @Option(
      names = "--against",
      paramLabel = "ROW",
      split = ",(?![^\\[]*])",
      splitSynopsisLabel = ",",
      description =
          "Also compare with this strategy, or with the variant KEY=VALUE; may be repeated.")
  private List<String> given = new ArrayList<>();

  /** The names as they were typed. */
  List<String> rows() {
    return List.copyOf(given);
  }

  /** Rejects a name that can mean no search of a study, before the first one runs. */
  void check(StudyLists study) throws CommandException {
    List<String> strategies = study.strategies().stream().map(StudyRun.Method::label).toList();
    for (String row : given) {
      String start = row.replaceFirst("[ =].*", "").replaceFirst("^nas\\.", "");
      boolean isVaried =
          row.contains("=") && study.variants().stream().anyMatch(one -> one.containsKey(start));
      if (!isVaried
          && !strategies.contains(start)
          && !strategies.contains(StrategyReference.nameOf(row))) {
        throw new CommandException(
            ExitCode.USAGE,
            "--against %s: the study has no such row. Expected KEY=VALUE of a varied key, or one of: %s"
                .formatted(row, String.join(", ", strategies)));
      }
    }
  }
}
