package org.actornas.analysis.evidence;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;

/**
 * What a run searched for, and the words for it.
 *
 * @param noun the word for an architecture, such as {@code cell}
 * @param training the words for what the finals do, such as {@code fine-tuning}
 */
public record SearchTerms(SearchSpace space, Objectives objectives, String noun, String training) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([aA] )?(\\w+)}");

  public Objective objective() {
    return objectives.main();
  }

  /**
   * Formats a text like {@link String#format}, and fills in its placeholders. These are {@code
   * {noun}}, {@code {nouns}}, {@code {training}}, {@code {objective}} and {@code {objectives}}, and
   * for the objective's direction {@code {good}}, {@code {better}}, {@code {worse}} and {@code
   * {best}}. A placeholder may have a capital, as in {@code {Nouns}}, or an article, as in {@code
   * {a noun}}.
   */
  public String say(String text, Object... values) {
    String filled =
        PLACEHOLDER
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(fill(found).replace("%", "%%")));
    return String.format(Locale.ROOT, filled, values);
  }

  private String fill(MatchResult placeholder) {
    String word = word(placeholder.group(2).toLowerCase(Locale.ROOT));
    if (placeholder.group(1) != null) {
      word = (word.matches("[aeiou].*") ? "an " : "a ") + word;
    }
    return Character.isUpperCase(placeholder.group().charAt(1)) ? capitalized(word) : word;
  }

  /** Capitalizes the first word, unless it is a name such as {@code val/acc} or {@code mAP}. */
  public static String capitalized(String text) {
    return text.matches("(?s)[a-z0-9]+( .*)?")
        ? Character.toUpperCase(text.charAt(0)) + text.substring(1)
        : text;
  }

  private String word(String name) {
    boolean isLowGood = objective().goal() == Objective.Goal.MIN;
    return switch (name) {
      case "noun" -> noun;
      case "nouns" -> plural(noun);
      case "training" -> training;
      case "objective" -> objective().name();
      case "objectives" ->
          objective().name().matches("[a-z]+([a-rt-z]|ss)")
              ? plural(objective().name())
              : "values of " + objective().name();
      case "good" -> isLowGood ? "low" : "high";
      case "better" -> isLowGood ? "lower" : "higher";
      case "worse" -> isLowGood ? "higher" : "lower";
      case "best" -> isLowGood ? "lowest" : "highest";
      default -> throw new IllegalArgumentException("{%s} is no placeholder".formatted(name));
    };
  }

  public static String plural(String word) {
    return word.replaceFirst("(?<=[^aeiou])y$", "ie").replaceFirst("(s|x|ch|sh)$", "$1e") + "s";
  }

  /** Turns a value into a cost, of which less is better. A value that is not finite costs most. */
  public double cost(double value) {
    return Double.isFinite(value) ? objective().cost(value) : Double.POSITIVE_INFINITY;
  }

  public double[] costs(double[] values) {
    return Arrays.stream(values).map(this::cost).toArray();
  }

  /** Lists the active choices of an architecture, as in {@code depth=2, width=64}. */
  public String choices(Architecture architecture) {
    return space.choicesOf(architecture).entrySet().stream()
        .map(Object::toString)
        .collect(Collectors.joining(", "));
  }
}
