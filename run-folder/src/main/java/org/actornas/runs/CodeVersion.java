package org.actornas.runs;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.actornas.protocol.trial.Trial;

/**
 * Names the code that a trial runs, as in {@code 9f3c01d2b7aa} or {@code train.py@5be1c07d44a0}. A
 * plus joins the parts if there are both.
 *
 * @param snapshot the hash of the snapshot; empty if there is none
 * @param script the name and hash of the scripts that are in no snapshot; empty if there are none
 */
public record CodeVersion(String snapshot, String script) {
  /** The most bytes that the files of a snapshot of code may have together. */
  public static final long MOST_BYTES = 50L << 20;

  /** Matches the name of a script or another file of code. */
  public static final Pattern SOURCE_FILE =
      Pattern.compile("(?i).+\\.(py|sh|bash|r|jl|m?js|ts|rb|pl|lua|java|jar)");

  private static final Pattern SNAPSHOT = Pattern.compile("([0-9a-f]{12})(\\+|$)");

  public static CodeVersion of(String text) {
    Matcher snapshot = SNAPSHOT.matcher(text);
    return snapshot.lookingAt()
        ? new CodeVersion(snapshot.group(1), text.substring(snapshot.end()))
        : new CodeVersion("", text);
  }

  public String text() {
    return snapshot + (snapshot.isEmpty() || script.isEmpty() ? "" : "+") + script;
  }

  /** The file of the snapshot in a folder of snapshots. */
  public Path in(Path folder) {
    return folder.resolve(snapshot + ".zip");
  }

  /** Says if the trials with a result ran different code, or another script than this one. */
  Optional<String> doubt(List<Trial> trials) {
    Map<String, List<Trial>> byCode =
        trials.stream()
            .filter(trial -> !trial.result().hasFailed() && !trial.result().code().isEmpty())
            .collect(
                Collectors.groupingBy(
                    trial -> trial.result().code(), LinkedHashMap::new, Collectors.toList()));
    String uses =
        byCode.values().stream().limit(4).map(CodeVersion::use).collect(Collectors.joining("; "));
    if (byCode.size() > 1) {
      return Optional.of(
          "The results come from %d versions of the code, so they may not be comparable: %s."
              .formatted(byCode.size(), uses));
    }
    return byCode.keySet().stream()
        .map(CodeVersion::of)
        .filter(ran -> !ran.script.equals(script) && !(script.isEmpty() && ran.snapshot.isEmpty()))
        .findAny()
        .map(
            any ->
                script.isEmpty()
                    ? "The trials used a script of their node, which was not submitted: %s."
                        .formatted(uses)
                    : "The script that ran differs from the submitted %s: %s."
                        .formatted(script, uses));
  }

  private static String use(List<Trial> trials) {
    Trial first = trials.get(0);
    return "%s gave %d, first in trial %d on %s"
        .formatted(first.result().code(), trials.size(), first.step(), first.origin().worker());
  }
}
