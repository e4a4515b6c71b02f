package org.actornas.search.config;

import java.util.List;
import java.util.stream.Collectors;
import org.actornas.protocol.log.Diagnostic;

/** Reports all mistakes of a configuration. */
public final class InvalidConfigException extends Exception {
  private final transient List<ConfigProblem> problems;

  public InvalidConfigException(List<ConfigProblem> problems) {
    this(problems, List.of());
  }

  /**
   * @param warnings those about text that looks mistyped, which may be the cause of a mistake
   */
  InvalidConfigException(List<ConfigProblem> problems, List<Diagnostic> warnings) {
    super(describe(problems) + lines(warnings));
    this.problems = List.copyOf(problems);
  }

  /**
   * The mistakes, in this order: unusable files and options, wrong values, conflicting values,
   * unknown keys.
   */
  public List<ConfigProblem> problems() {
    return problems;
  }

  private static String lines(List<Diagnostic> warnings) {
    return warnings.stream()
        .map(warning -> System.lineSeparator() + "  " + warning.line())
        .collect(Collectors.joining());
  }

  private static String describe(List<ConfigProblem> problems) {
    String count = problems.size() == 1 ? "an error" : problems.size() + " errors";
    return problems.stream()
        .map(problem -> System.lineSeparator() + "  " + problem.text())
        .collect(
            Collectors.joining(
                System.lineSeparator(),
                "the configuration has " + count + System.lineSeparator(),
                ""));
  }
}
