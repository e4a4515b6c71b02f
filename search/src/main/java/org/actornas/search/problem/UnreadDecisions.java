package org.actornas.search.problem;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.actornas.programs.command.CommandTemplate;
import org.actornas.programs.files.ScriptHash;
import org.actornas.programs.trial.DecisionReads;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.text.Printable;

/** Rejects a command that cannot tell the choices of a decision apart. */
final class UnreadDecisions {
  private static final int LONGEST_SOURCE = 1 << 20;

  /** Matches each way to the choices other than a placeholder. */
  private static final Pattern READER =
      Pattern.compile("architecture\\.json|NAS_ARCHITECTURE|actornas");

  /** Matches an option of argparse that takes every word for true. */
  private static final Pattern BOOL_OPTION =
      Pattern.compile("add_argument\\(\\s*+[\"'](--?[\\w-]++)[\"'][^()]*type\\s*+=\\s*+bool\\b");

  private static final Pattern SHELL = Pattern.compile("(.*/)?(ba|da|z)?sh");

  private UnreadDecisions() {}

  /**
   * @param start the folder to which the paths of the command refer
   */
  static void reject(SearchConfig config, Path start) throws SearchFailedException {
    if (SearchProgram.placeholders(config).isEmpty()
        || config.evaluation().kind().reads(ProblemKind.Keys.SUPERNET)
        || config.evaluation().keepsAlive()) {
      return;
    }
    List<String> command = config.evaluation().program().command();
    Optional<String> problem =
        code(command, start)
            .flatMap(
                code ->
                    unpassed(config, command, code).or(() -> alwaysTrue(config, command, code)));
    if (problem.isPresent()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION, "nas.evaluation.command: " + Printable.of(problem.get()));
    }
  }

  /** The text of the command and its scripts; empty if what it runs cannot be read. */
  private static Optional<String> code(List<String> command, Path start) {
    List<Path> sources = new ScriptHash(command, start, _ -> true).sources();
    boolean isInline = command.contains("-c") && SHELL.matcher(command.getFirst()).matches();
    if (sources.isEmpty() && !isInline) {
      return Optional.empty();
    }
    StringBuilder code = new StringBuilder(String.join(" ", command));
    for (Path source : sources) {
      try (InputStream in = Files.newInputStream(source)) {
        code.append('\n').append(new String(in.readNBytes(LONGEST_SOURCE), StandardCharsets.UTF_8));
      } catch (IOException e) {
        return Optional.empty(); // the program reports a file that it cannot read
      }
    }
    boolean isBinary = code.indexOf("\0") >= 0;
    return isBinary ? Optional.empty() : Optional.of(code.toString());
  }

  private static Optional<String> unpassed(SearchConfig config, List<String> command, String code) {
    List<String> passed = new CommandTemplate(command, config.space().decisions()).passed();
    Set<String> exempt = DecisionReads.withoutOwnEffect(config.space());
    List<String> unread =
        config.space().names().stream()
            .filter(name -> !passed.contains(name) && !exempt.contains(name))
            .distinct()
            .toList();
    if (unread.isEmpty() || READER.matcher(code).find()) {
      return Optional.empty();
    }
    String otherReader =
        passed.isEmpty()
            ? "set evaluation.placeholders = false"
            : "name that file in a comment of the script";
    return Optional.of(
        "nothing reads the decisions %.200s, so their best choices would be chance. Pass each one as an argument, such as {%s}, or remove it. If another program reads architecture.json, %s"
            .formatted(unread, unread.getFirst(), otherReader));
  }

  private static Optional<String> alwaysTrue(
      SearchConfig config, List<String> command, String code) {
    String words = String.join(" ", command);
    for (MatchResult option : BOOL_OPTION.matcher(code).results().toList()) {
      for (SearchSpace.Decision decision : config.space().decisions()) {
        String name = decision.name();
        boolean isPassed =
            words.contains(option.group(1) + " {" + name + "}")
                || words.contains(option.group(1) + "={" + name + "}");
        if (isPassed && decision.choices().stream().anyMatch(UnreadDecisions::isFalse)) {
          return Optional.of(
              "the script declares %s with type=bool, which takes even false for true, so %s has no effect. Declare it with action=\"store_true\", and write {--%2$s} in place of the option"
                  .formatted(option.group(1), name));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isFalse(Object choice) {
    return choice.toString().matches("(?i)false|0");
  }
}
