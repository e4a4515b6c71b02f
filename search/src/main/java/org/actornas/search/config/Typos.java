package org.actornas.search.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.architecture.Requirements;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.config.HoconScan.Role;
import org.actornas.search.config.HoconScan.Typed;
import org.actornas.search.text.Printable;

/**
 * Recognizes text that is valid HOCON, but probably means something else than its author expects.
 * The meaning stays, and a warning names the right spelling.
 */
final class Typos {
  private static final String DECISIONS = ".search-space.decisions";
  private static final String CHOICES = DECISIONS + ".choices";
  private static final String WHEN = DECISIONS + ".when";
  static final String COMMAND = ".evaluation.command";

  /** The number of characters of the user's text that a warning quotes. */
  private static final int QUOTED = 60;

  /** The number of characters that the patterns see. */
  private static final int JUDGED = 200;

  private static final Pattern CURLY_QUOTE = Pattern.compile("[‘’‚“”„«»]");

  /** Matches invisible characters, and those that look like a blank, a minus or a separator. */
  private static final Pattern LOOKALIKE =
      Pattern.compile(
          "[\\p{Cf}\\p{Z}\\x{85}\\x{2010}-\\x{2015}\\x{2212}\\x{3001}\\x{FF0C}\\x{FF1A}\\x{FF1D}&&[^"
              + " ]]");

  private static final String LIST_THEM =
      "is a text, not a range or a formula. List each choice, such as [1, 2, 3], or write min = 1, max = 3 instead of choices";

  /** A spelling, and the advice for a text that has it. */
  private record Rule(Pattern pattern, UnaryOperator<String> advice) {
    Rule(String pattern, UnaryOperator<String> advice) {
      this(Pattern.compile(pattern), advice);
    }
  }

  /** The rules for a choice without double quotes. The first one that matches applies. */
  private static final List<Rule> UNQUOTED =
      List.of(
          new Rule(
              "True|TRUE|False|FALSE|Null|NULL",
              text -> isText(text, text.toLowerCase(Locale.ROOT))),
          new Rule("None", text -> isText(text, "null")),
          new Rule("\\.\\d+([eE][+-]?\\d+)?", text -> isText(text, "0" + text)),
          new Rule(
              "-?\\d[\\d.]*_[\\d_.]*\\d([eE]-?\\d+)?", text -> isText(text, text.replace("_", ""))),
          new Rule(
              "-?\\d+\\.([eE]\\+?\\d+)?",
              text ->
                  "reaches the program as an integer. Write %s for a fraction"
                      .formatted(text.replace(".", ".0"))),
          new Rule(
              "-?0\\d+(\\.\\d+)?",
              text ->
                  "reaches the program as the number %s. Write \"%s\" to keep the zeros"
                      .formatted(text.replaceFirst("0+(?=\\d)", ""), text)),
          new Rule("'.*", Typos::singleQuotes),
          new Rule(
              "\\(.*",
              text ->
                  "is a text, because parentheses make no list. Write square brackets, such as [64,"
                      + " 32]"),
          new Rule("[\\w.]+\\(.*|[-\\d.]*(\\.\\.|…)[-\\d.]*", text -> LIST_THEM),
          new Rule(
              "(?i)-?(inf|infinity|nan)|0x\\p{XDigit}+|-?[\\d.]+(/[\\d.]+|%|e-?\\d+f)",
              text -> isText(text, "a decimal number")),
          new Rule(
              ".*[\\s;|].*",
              text ->
                  "is one choice, a text. Put commas between choices, or double quotes around a"
                      + " text"));

  private Typos() {}

  /** Returns a sentence about a key or a value, if it looks mistyped. */
  static Optional<String> in(Typed typed) {
    return characters(typed)
        .or(() -> advice(beginning(typed)))
        .map(text -> Printable.of(shown(typed.source()) + " " + text));
  }

  /** The beginning of a text shows its kind, and bounds the time that a pattern can take. */
  private static Typed beginning(Typed typed) {
    return new Typed(
        typed.role(),
        typed.path(),
        typed.line(),
        typed.offset(),
        start(typed.source()),
        start(typed.shape()));
  }

  private static String start(String text) {
    return text.substring(0, Math.min(text.length(), JUDGED));
  }

  private static String shown(String source) {
    String line = source.replaceAll("\\s+", " ");
    return line.length() > QUOTED ? line.substring(0, QUOTED) + "..." : line;
  }

  /** Returns a warning for each decision whose conditions contradict each other. */
  static List<Diagnostic> neverActive(SearchSpace space, String place) {
    return space.decisions().stream()
        .filter(each -> each.conditions().size() > 1)
        .filter(each -> !Requirements.of(space.decisions(), each.conditions()).canBeMet())
        .map(
            each ->
                Diagnostic.warning(
                        "decision-inactive",
                        "the decision '%s' is never active, because its conditions can't all hold. For alternatives, write when = [{ a = 1 }, { b = 2 }]"
                            .formatted(Printable.of(each.name())))
                    .about(place))
        .toList();
  }

  private static Optional<String> characters(Typed typed) {
    // A command that is one text has quotes of its own inside the quotes of HOCON.
    boolean isCommandLine = typed.path().endsWith(COMMAND) && typed.shape().equals("\"");
    if (CURLY_QUOTE
        .matcher(isCommandLine && typed.role() == Role.VALUE ? typed.source() : typed.shape())
        .find()) {
      return Optional.of("has curly quotes, which count as letters. Write straight quotes: \"");
    }
    Matcher odd = LOOKALIKE.matcher(typed.shape());
    if (!odd.find()) {
      return Optional.empty();
    }
    int character = odd.group().codePointAt(0);
    return Optional.of(
        "has the character U+%04X (%s), which counts as a letter. Type it again in ASCII"
            .formatted(character, Character.getName(character).toLowerCase(Locale.ROOT)));
  }

  private static Optional<String> advice(Typed typed) {
    String path = typed.path();
    if (typed.role() == Role.KEY || typed.shape().contains("$")) {
      return Optional.empty();
    }
    if (typed.role() == Role.REPEATED_KEY) {
      return repeated(typed);
    }
    if (path.endsWith(COMMAND)) {
      return command(typed);
    }
    if (!path.contains(DECISIONS)) {
      return Optional.empty();
    }
    if (typed.shape().matches("[\\[{]\\s*[\\[{].*")) {
      return Optional.of("is merged into one value. Put a comma between the brackets");
    }
    if (typed.shape().matches("[^\\[{]+\\[.*")) {
      return Optional.of("has brackets, which begin a list. Put the text in double quotes");
    }
    return path.contains(CHOICES) || path.contains(WHEN) ? choice(typed) : Optional.empty();
  }

  private static Optional<String> repeated(Typed key) {
    if (key.path().endsWith(WHEN)) {
      return Optional.of(
          "can replace an earlier condition. Name a decision once, with a list of choices, and put"
              + " a name with dots in double quotes");
    }
    return key.path().endsWith(DECISIONS) && !key.source().contains("when")
        ? Optional.of(
            "is set twice, and only the last value counts. Give each decision its own braces")
        : Optional.empty();
  }

  private static Optional<String> choice(Typed typed) {
    String shape = typed.shape();
    boolean isAlone = typed.path().endsWith(CHOICES) && typed.role() != Role.ELEMENT;
    if (shape.equals("\"")) {
      return isAlone && typed.source().matches("(?s).*([,;(\\[]|\\d\\s+\\d|\\d(\\.\\.|:)\\d).*")
          ? Optional.of("is one choice, a text. For several, write a list, such as [1, 2, 3]")
          : Optional.empty();
    }
    if (isAlone && shape.matches("[\\d.]+-[\\d.]+")) {
      return Optional.of(LIST_THEM);
    }
    if (shape.startsWith("\"\"")) {
      return Optional.of("is one choice, a text. Put commas between choices");
    }
    return UNQUOTED.stream()
        .filter(rule -> rule.pattern().matcher(shape).matches())
        .findFirst()
        .map(rule -> rule.advice().apply(typed.source()));
  }

  private static Optional<String> command(Typed typed) {
    String shape = typed.shape();
    if (shape.contains("{") && typed.source().matches(".*\\{[\\w.-]+}.*")) {
      return Optional.of("has braces, which begin a group. Put the text in double quotes");
    }
    if (typed.role() == Role.VALUE) {
      return shape.length() > 1 && shape.contains("\"")
          ? Optional.of(
              "loses its double quotes before it is split into arguments. Write a list, such as"
                  + " [python3, train.py, \"a b\"]")
          : Optional.empty();
    }
    if (shape.startsWith("'")) {
      return Optional.of(singleQuotes(typed.source()));
    }
    boolean isSeveral =
        shape.matches(".*\\s.*")
            || typed.source().matches("\"--?\\w[\\w.-]* .*")
            || (typed.role() == Role.ONLY_ELEMENT && typed.source().matches("\"[^/ ]+[ ,].*"));
    return isSeveral
        ? Optional.of(
            "is one argument. Put commas between arguments, such as [train.py, --lr, 0.1]")
        : Optional.empty();
  }

  private static String singleQuotes(String text) {
    return "reaches the program with its single quotes. Write \"%s\""
        .formatted(text.replaceAll("^'|'$", ""));
  }

  private static String isText(String text, String right) {
    return "reaches the program as a text. Write %s, or \"%s\" if you mean the text"
        .formatted(right, text);
  }
}
