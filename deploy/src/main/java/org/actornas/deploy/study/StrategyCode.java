package org.actornas.deploy.study;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.lifecycle.RunDirectory;

/** Keeps a study from mixing the results of two versions of a user's strategy in one row. */
public final class StrategyCode {
  private StrategyCode() {}

  /**
   * Returns the record with the fingerprint of a strategy. The code may change freely until one of
   * its searches has finished, so that the user can correct a strategy that fails.
   *
   * @param planned the searches of this command
   * @throws SearchFailedException if changed code would add a search to finished ones
   */
  public static StudyRecord checked(
      StudyRecord record,
      Path study,
      Set<String> planned,
      StudyRun.Method method,
      String fingerprint,
      Consumer<String> warnings)
      throws SearchFailedException {
    if (!record.code().getOrDefault(method.text(), fingerprint).equals(fingerprint)) {
      List<String> finished = new ArrayList<>();
      boolean wouldRun = false;
      for (Map.Entry<String, StudyRun> search : record.searches().entrySet()) {
        if (search.getValue().method().equals(method)) {
          if (RunDirectory.isComplete(study.resolve(search.getKey()))) {
            finished.add(search.getKey());
          } else {
            wouldRun |= planned.contains(search.getKey());
          }
        }
      }
      if (!finished.isEmpty()) {
        String message =
            ("the code of %s has changed since it ran %s. To run the new code, remove those folders from %s,"
                    + " or give the strategy another name. If the change affects no result, remove its entry under \"code\" in %s.")
                .formatted(
                    method.text(), String.join(", ", finished), study, RunFile.STUDY.in(study));
        if (wouldRun) {
          throw new SearchFailedException(SearchFailedException.Reason.CONFIGURATION, message);
        }
        warnings.accept(Diagnostic.warning("code-changed", message).line());
        return record;
      }
      warnings.accept(
          Diagnostic.note(
                  "code-changed",
                  "the code of %s has changed; its searches run with the new code"
                      .formatted(method.text()))
              .line());
    }
    Map<String, String> code = new TreeMap<>(record.code());
    code.put(method.text(), fingerprint);
    return record.withCode(code);
  }
}
