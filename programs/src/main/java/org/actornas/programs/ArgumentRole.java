package org.actornas.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What a word of a command is, which decides whether its braces can be placeholders. */
enum ArgumentRole {
  /** An ordinary argument. */
  DATA,
  /** The text of {@code sh -c}. */
  SHELL,
  /**
   * The program, code in another language, or a shell text that reads its choices itself or has a
   * here-document.
   */
  CODE;

  private static final Pattern BEFORE_SHELL = before("(ba|da|a|k|z)?sh", "-[a-z]*c[a-z]*(\n--)?");

  private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-?\\h*+['\"\\\\A-Za-z_]");

  private static final List<Pattern> BEFORE_CODE =
      List.of(
          before("(python|pypy)[\\d.]*|fish|t?csh", "-[A-Za-z]*c"),
          before("perl|ruby|node|Rscript|R|julia|lua|php", "-[a-z]*[eE]|-p|-r|--eval"),
          Pattern.compile(
              "(?:^|[\n/])([gmn]?awk|[jy]q)\n(-[vFf]\n.*\n|--(arg|argjson|slurpfile|rawfile)\n.*\n.*\n|(?!-[vFf]\n|--arg(json)?\n)-.*\n)*+\\z"));

  /** Matches words, one in each line, that end with an interpreter and its own options. */
  private static Pattern before(String interpreter, String option) {
    return Pattern.compile(
        "(?:^|[\n/])(" + interpreter + ")\n(-[a-z]*[oWX]\n[^-].*\n|-.*\n)*(" + option + ")\n\\z");
  }

  static List<ArgumentRole> allOf(List<String> command) {
    List<ArgumentRole> roles = new ArrayList<>();
    StringBuilder earlier = new StringBuilder();
    for (String word : command) {
      if (roles.isEmpty() || BEFORE_CODE.stream().anyMatch(code -> code.matcher(earlier).find())) {
        roles.add(CODE);
      } else if (BEFORE_SHELL.matcher(earlier).find()) {
        roles.add(
            word.contains(Program.ARCHITECTURE)
                    || word.contains("NAS_ARCHITECTURE")
                    || HERE_DOCUMENT.matcher(word).find()
                ? CODE
                : SHELL);
      } else {
        roles.add(DATA);
      }
      earlier.append(word.replace('\n', ' ')).append('\n');
    }
    return roles;
  }
}
