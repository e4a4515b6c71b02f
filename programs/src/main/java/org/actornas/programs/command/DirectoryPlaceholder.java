package org.actornas.programs.command;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in {@code {nas.trial-directory}}. No program has a field of this name, so format strings
 * get it too. Code does not, because a path may have any quotes.
 */
public final class DirectoryPlaceholder {
  static final String NAME = "nas.trial-directory";
  public static final String TEXT = "{" + NAME + "}";

  private static final Pattern BRACES =
      Pattern.compile("(?<![$\\\\])(?:\\{(%1$s)}|%1$s)".formatted(Pattern.quote(TEXT)));

  private DirectoryPlaceholder() {}

  /** Whether a command differs from one trial's folder to the next. */
  public static boolean isIn(List<String> command) {
    return !filled(command, "a", new HashMap<>()).equals(filled(command, "b", new HashMap<>()));
  }

  /** Whether a command has the placeholder where it is not filled in. */
  public static boolean staysIn(List<String> command) {
    List<String> unescaped =
        command.stream().map(word -> word.replace("{" + TEXT + "}", "")).toList();
    return filled(unescaped, "a", new HashMap<>()).stream().anyMatch(word -> word.contains(TEXT));
  }

  /**
   * Returns a command with the trial's folder in place of the placeholder.
   *
   * @param variables the environment of the program, to which a shell text may add
   */
  public static List<String> filled(
      List<String> command, String folder, Map<String, String> variables) {
    if (command.stream().noneMatch(word -> word.contains(TEXT))) {
      return command;
    }
    List<ArgumentRole> roles = ArgumentRole.allOf(command);
    List<String> filled = new ArrayList<>();
    for (String word : command) {
      filled.add(
          switch (roles.get(filled.size())) {
            case DATA -> replaced(word, at -> folder);
            case SHELL, READING_SHELL -> inShell(word, folder, variables);
            case CODE -> word;
          });
    }
    return filled;
  }

  private static String inShell(String text, String folder, Map<String, String> variables) {
    ShellText shell = new ShellText(text);
    BitSet filled = new BitSet();
    for (List<ShellText.Span> spans : shell.commands()) {
      List<CommandTemplate.Word> words = CommandTemplate.words(shell, spans);
      for (int i = 0; i < spans.size(); i++) {
        filled.set(spans.get(i).start(), spans.get(i).end(), !words.get(i).isCode());
      }
    }
    return replaced(text, at -> filled.get(at) ? shell.insertion(at, folder, variables) : TEXT);
  }

  private static String replaced(String word, IntFunction<String> insertion) {
    return BRACES
        .matcher(word)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null ? insertion.apply(found.start()) : TEXT));
  }
}
