package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.programs.command.SecretVariables;

/** Reads a program and its arguments from a list or from one text. */
final class CommandWords {
  private static final Pattern BLANK = Pattern.compile("(?U)\\s");

  /** Matches the next part of a command line, as a POSIX shell reads it. */
  private static final Pattern PART =
      Pattern.compile(
          "(?Us)\\\\\\n|(?<blank>\\s+)|'(?<single>[^']*)'"
              + "|\"(?<quoted>(?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(?<escaped>.)|(?<plain>\\$\\{env:\\w+}|.)");

  private static final Pattern ASSIGNMENT = Pattern.compile("\\s*\\w+=");

  private static final String USE_A_SHELL =
      "Write [sh, -c, \"COMMAND\"], or put the argument in single quotes to pass it unchanged";

  private CommandWords() {}

  /**
   * Reads the value of a key. A new search has a list there, because it was {@linkplain #split
   * split}. A text belongs to a stored search of a cluster, where only blanks have a meaning.
   *
   * @throws InvalidValueException if an argument is no text
   */
  static List<String> parse(Config config, String key) {
    return config.getValue(key) instanceof ConfigList list
        ? list.stream().map(CommandWords::argument).toList()
        : Stream.of(config.getString(key).split("\\s+")).filter(word -> !word.isEmpty()).toList();
  }

  /** Replaces the values of secret variables in a command by their names. */
  static Config withoutSecrets(Config config, Map<String, String> environment) {
    if (!config.hasPath(ConfigCheck.COMMAND)) {
      return config;
    }
    ConfigValue command = config.getValue(ConfigCheck.COMMAND);
    if (!(command instanceof ConfigList words)) {
      return config.withValue(ConfigCheck.COMMAND, withoutSecrets(command, environment));
    }
    List<ConfigValue> hidden =
        words.stream().map(word -> withoutSecrets(word, environment)).toList();
    return hidden.equals(List.copyOf(words))
        ? config
        : config.withValue(
            ConfigCheck.COMMAND,
            ConfigValueFactory.fromIterable(hidden).withOrigin(words.origin()));
  }

  private static ConfigValue withoutSecrets(ConfigValue word, Map<String, String> environment) {
    if (!(word.unwrapped() instanceof String text)) {
      return word;
    }
    String hidden = SecretVariables.hidden(text, environment);
    return hidden.equals(text)
        ? word
        : ConfigValueFactory.fromAnyRef(hidden).withOrigin(word.origin());
  }

  private static String argument(ConfigValue value) {
    if (WrittenValue.isNested(value)) {
      throw new InvalidValueException(
          "the argument %s is no text: put it in double quotes"
              .formatted(WrittenValue.json(value)));
    }
    return WrittenValue.text(value);
  }

  /**
   * Splits a text at its commas if the part before the first comma is a program: one word, or the
   * path of a file. Splits any other text at its blanks.
   *
   * @param doubts receives a sentence about each part that is probably not passed on as intended
   * @throws InvalidValueException if the text needs a shell
   */
  static List<String> split(String text, Consumer<String> doubts) {
    List<String> items = Stream.of(text.split(",", -1)).map(String::strip).toList();
    String first = items.get(0);
    boolean isProgram =
        BLANK.matcher(first).find() ? new File(first).isFile() : !first.matches("['\"].*");
    return isProgram && !text.isBlank() ? items : words(text, doubts);
  }

  private static List<String> words(String text, Consumer<String> doubts) {
    Matcher assignment = ASSIGNMENT.matcher(text);
    if (assignment.lookingAt()) {
      throw needsShell(assignment.group().strip());
    }
    List<StringBuilder> words = new ArrayList<>();
    boolean isInWord = false;
    for (Matcher part = PART.matcher(text); part.find(); ) {
      doubt(part, text, isInWord).map(doubt -> "in the command, " + doubt).ifPresent(doubts);
      if (part.group("blank") != null) {
        isInWord = false;
      } else if (!part.group().equals("\\\n")) {
        if (!isInWord) {
          words.add(new StringBuilder());
        }
        words.get(words.size() - 1).append(unquoted(part, isInWord));
        isInWord = true;
      }
    }
    return words.stream().map(StringBuilder::toString).toList();
  }

  private static Optional<String> doubt(Matcher part, String text, boolean isInWord) {
    String source = part.group();
    int end = part.end();
    if (part.group("quoted") != null && source.replaceAll("\\\\.", "").matches("(?s).*[$`].*")) {
      return Optional.of("$ and ` in double quotes are passed on unchanged. " + USE_A_SHELL);
    }
    if (part.group("blank") != null && source.contains("\n") && isInWord && end < text.length()) {
      return Optional.of(
          "a line break only separates arguments. For two commands, write [sh, -c, \"A && B\"]. To continue one, end the line with \\");
    }
    return Optional.ofNullable(
        switch (source) {
          case "*", "?" -> source + " is passed on unchanged and matches no files. " + USE_A_SHELL;
          case "#" ->
              isInWord
                  ? null
                  : "# begins no comment, so the words after it are arguments. Move the comment out of the text";
          case "," ->
              end < text.length() && Character.isWhitespace(text.charAt(end))
                  ? "a comma stays a part of its argument. Remove it, or write a list, such as [python3, train.py, --lr, 0.1]"
                  : null;
          default -> null;
        });
  }

  private static String unquoted(Matcher part, boolean isInWord) {
    if (part.group("single") != null) {
      return part.group("single");
    }
    if (part.group("quoted") != null) {
      return part.group("quoted").replaceAll("\\\\([\"\\\\$`])", "$1");
    }
    if (part.group("escaped") != null) {
      return part.group("escaped");
    }
    String plain = part.group();
    if ("'\"".contains(plain)) {
      throw new InvalidValueException(
          "the quote %s is never closed: close it, or write the command as a list, such as [python3, train.py]"
              .formatted(plain));
    }
    if ("|&;<>$`".contains(plain) || (plain.equals("~") && !isInWord)) {
      throw needsShell(plain);
    }
    return plain;
  }

  private static InvalidValueException needsShell(String what) {
    return new InvalidValueException(
        what + " needs a shell, but the program is started without one. " + USE_A_SHELL);
  }
}
