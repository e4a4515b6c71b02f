package org.actornas.search.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.runs.plan.StrategyName;

/**
 * Says where a user's strategy is, as {@code --strategy} and {@code run.strategy-class} do.
 *
 * @param source a Java class, a Python file or a Python module
 * @param member the name in the file or module; empty for Java
 */
public record StrategyReference(StrategyName language, String source, String member) {
  /** Describes the allowed texts in error messages. */
  public static final String FORMS =
      "a Python strategy such as my_method.py:propose, or a Java class with its package, such as example.HillClimbing";

  private static final Pattern PYTHON = Pattern.compile("(?U)(\\P{Cc}+\\.py|\\w[\\w.]*):(\\w+)");

  /** Returns empty for any other text, such as the name of a built-in strategy. */
  public static Optional<StrategyReference> of(String text) {
    Matcher python = PYTHON.matcher(text.endsWith(".py") ? text + ":propose" : text);
    if (python.matches()) {
      return Optional.of(
          new StrategyReference(StrategyName.PYTHON, python.group(1), python.group(2)));
    }
    return Optional.of(new StrategyReference(StrategyName.JAVA, text, ""))
        .filter(any -> SearchConfig.Run.isClassName(text));
  }

  /** Returns the {@link #name} of the strategy that a text refers to, or else the text. */
  public static String nameOf(String text) {
    return of(text).map(StrategyReference::name).orElse(text);
  }

  /** The Python file, relative to the start folder; empty for a module or a Java class. */
  public Optional<String> file() {
    return Optional.of(source).filter(name -> name.endsWith(".py"));
  }

  /** The name of the strategy in the terminal and in reports. */
  public String name() {
    return language == StrategyName.JAVA
        ? source.replaceAll(".*[.$]", "")
        : file().map(name -> name.replaceAll(".*/|py$", "")).orElse("") + member;
  }
}
