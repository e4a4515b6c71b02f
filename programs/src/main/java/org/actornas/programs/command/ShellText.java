package org.actornas.programs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The words and quotes in the text of {@code sh -c}. */
final class ShellText {
  /** Matches a value that means the same inside and outside of quotes. */
  private static final Pattern HARMLESS = Pattern.compile("[\\w.+/-]+");

  private static final Set<String> KEYWORDS =
      Set.of("if", "then", "else", "elif", "while", "until", "do", "{", "!");

  record Span(int start, int end) {}

  private final String text;

  /** The quote that is open at each character, or a parenthesis if none is. */
  private final char[] quotes;

  private final List<List<Span>> commands = new ArrayList<>();

  ShellText(String text) {
    this.text = text;
    this.quotes = new char[text.length()];
    StringBuilder open = new StringBuilder("(");
    commands.add(new ArrayList<>());
    int start = 0;
    int at = 0;
    while (at < text.length()) {
      char next = text.charAt(at);
      char quote = open.charAt(open.length() - 1);
      quotes[at] = quote;
      if (next == '\\' && quote != '\'') {
        start += at == start && text.startsWith("\\\n", at) ? 2 : 0;
        at++;
      } else if (quote != '(' && next == quote) {
        open.setLength(open.length() - 1);
      } else if (quote == '(' && (next == '"' || next == '\'')) {
        open.append(next);
      } else if (quote == '(' && next == '#' && at == start) {
        start = (text + "\n").indexOf('\n', at);
        at = start - 1;
      } else if (quote == '('
          ? " \t\n;&|<>()`".indexOf(next) >= 0
          : quote == '"' && text.startsWith("$(", at - 1)) {
        addWord(start, at, next != ' ' && next != '\t');
        start = at + 1;
        if (next == '(') {
          open.append(next);
        } else if (next == ')' && open.length() > 1) {
          open.setLength(open.length() - 1);
        }
      }
      at++;
    }
    addWord(start, text.length(), false);
  }

  private void addWord(int start, int end, boolean endsCommand) {
    List<Span> words = commands.get(commands.size() - 1);
    if (start < end && !(words.isEmpty() && KEYWORDS.contains(text.substring(start, end)))) {
      words.add(new Span(start, end));
    }
    if (endsCommand) {
      commands.add(new ArrayList<>());
    }
  }

  /** The words of each simple command. */
  List<List<Span>> commands() {
    return commands;
  }

  String written(Span word) {
    return text.substring(word.start(), word.end());
  }

  String unquoted(Span word) {
    return written(word).replace("\"", "").replace("'", "");
  }

  /**
   * Returns what stands for a value at a position. A value with special characters travels in a
   * variable, so that it cannot become code even where this class misreads the quotes.
   *
   * @param variables the environment of the shell, to which this method adds
   */
  String insertion(int at, String value, Map<String, String> variables) {
    if (HARMLESS.matcher(value).matches()) {
      return value;
    }
    String name = "nas_value_" + variables.size();
    variables.put(name, value);
    return switch (quotes[at]) {
      case '"' -> "${" + name + "}";
      case '\'' -> "'\"${" + name + "}\"'";
      default -> "\"${" + name + "}\"";
    };
  }
}
