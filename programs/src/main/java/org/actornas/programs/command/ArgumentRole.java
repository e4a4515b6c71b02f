package org.actornas.programs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.actornas.programs.trial.TrialFileNames;

/** What a word of a command is, which decides whether its braces can be placeholders. */
enum ArgumentRole {
  /** An ordinary argument. */
  DATA,
  /** The text of {@code sh -c}. */
  SHELL,
  /** A shell text that reads its choices itself. */
  READING_SHELL,
  /** The program, code in another language, or a shell text that has a here-document. */
  CODE;

  private static final Pattern BEFORE_SHELL = before("(ba|da|a|k|z)?sh", "-[a-z]*c[a-z]*(\n--)?");

  private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-?\\h*+['\"\\\\A-Za-z_]");

  private static final List<Pattern> BEFORE_CODE =
      List.of(
          before("(python|pypy)[\\d.]*|fish|t?csh", "-[A-Za-z]*c"),
          before("perl|ruby|node|Rscript|R|julia|lua|php", "-[a-z]*[eE]|--eval"),
          before("node", "-p"),
          before("php", "-r"),
          Pattern.compile("(?:^|[\n/])g?awk\n(-[vFf]\n.*\n|-.*\n)*(-e|--source)\n\\z"));

  /** The first operand of awk and jq is code, unless an option names a file with the code. */
  private static final List<Pattern> BEFORE_CODE_OPERAND =
      List.of(
          beforeOperand(
              "[gmn]?awk", "-[vFiW]|--assign|--field-separator", "-[fE].*|--(file|exec).*"),
          beforeOperand("[jy]q", "-L|--indent", "-[a-zA-Z]*f[a-zA-Z]*|--from-file.*"));

  private static Pattern beforeOperand(String program, String withValue, String withFile) {
    String withTwo = "--(arg|argjson|slurpfile|rawfile)";
    return Pattern.compile(
        "(?:^|[\n/])%s\n((%s)\n.*\n|%s\n.*\n.*\n|(?!(%2$s|%3$s|%4$s)\n)-.*\n)*+\\z"
            .formatted(program, withValue, withTwo, withFile));
  }

  /** Matches words, one in each line, that end with an interpreter and its own options. */
  private static Pattern before(String interpreter, String option) {
    return Pattern.compile(
        "(?:^|[\n/])(" + interpreter + ")\n(-[a-z]*[oWX]\n[^-].*\n|-.*\n)*(" + option + ")\n\\z");
  }

  static List<ArgumentRole> allOf(List<String> command) {
    List<ArgumentRole> roles = new ArrayList<>();
    StringBuilder earlier = new StringBuilder();
    for (String word : command) {
      Predicate<Pattern> precedes = pattern -> pattern.matcher(earlier).find();
      if (roles.isEmpty()
          || BEFORE_CODE.stream().anyMatch(precedes)
          || (!word.startsWith("-") && BEFORE_CODE_OPERAND.stream().anyMatch(precedes))) {
        roles.add(CODE);
      } else if (precedes.test(BEFORE_SHELL)) {
        roles.add(ofShellText(word));
      } else {
        roles.add(DATA);
      }
      earlier.append(word.replace('\n', ' ')).append('\n');
    }
    return roles;
  }

  private static ArgumentRole ofShellText(String text) {
    if (HERE_DOCUMENT.matcher(text).find()) {
      return CODE;
    }
    return text.contains(TrialFileNames.ARCHITECTURE) || text.contains("NAS_ARCHITECTURE")
        ? READING_SHELL
        : SHELL;
  }
}
