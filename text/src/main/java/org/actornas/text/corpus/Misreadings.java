package org.actornas.text.corpus;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.text.chat.Turns;
import org.actornas.text.file.Table;

/** Recognizes files that would give a wrong result as plain text. */
final class Misreadings {
  private static final Pattern RECORD = Pattern.compile("\\s*+\\{\\s*+[\"']");
  private static final Pattern TABLE_HEADER =
      Pattern.compile(
          "(?i)(?=.*[,;\\t])([\\w\"]*+[,;\\t])*\"?(text|sentence|content)\"?([,;\\t][\\w\"]++)*");
  private static final int LONGEST_HEADER = 500;
  private static final int SHOWN_WARNINGS = 10;

  private Misreadings() {}

  /** Joins the warnings about one text, each on its own line. */
  static Optional<String> joined(List<String> warnings) {
    List<String> all = warnings.stream().distinct().toList();
    int more = all.size() - SHOWN_WARNINGS;
    return all.stream()
        .limit(SHOWN_WARNINGS)
        .reduce((earlier, later) -> earlier + "\n" + later)
        .map(
            shown ->
                more > 0
                    ? "%s\nFurther warnings about the text: %d.".formatted(shown, more)
                    : shown);
  }

  /**
   * Says why a text is not what the user means, and how to read it.
   *
   * @param start the first characters of the text
   * @param hasRecords whether the text comes from the records of its file
   * @param option the option that names the field
   */
  static Optional<String> of(
      String name, String start, boolean hasRecords, Reading reading, String option) {
    if (start.startsWith("version https://git-lfs")) {
      return Optional.of(name + " is a pointer of Git LFS, not the text. Run git lfs pull.");
    } else if (reading.textField().isEmpty()) {
      return Optional.empty(); // the user asks for plain text
    }
    List<String> lines = start.lines().filter(line -> !line.isBlank()).toList();
    long records = lines.stream().filter(line -> RECORD.matcher(line).lookingAt()).count();
    String fault;
    if (JsonRecords.beginsLikeJson(start)
        || Turns.beginsLikeMessages(start)
        || 2 * records > lines.size()) {
      fault =
          "looks like JSON, but is read as plain text. To read one field, save it as JSON Lines in a .jsonl file";
    } else if (!hasRecords && Table.isNamed(name)) {
      fault =
          "has no column '%s', so all its columns are read as text. To read one, find it in the header"
              .formatted(reading.textField());
    } else if (!hasRecords && !lines.isEmpty() && isTableHeader(lines.getFirst())) {
      fault =
          "looks like a table, but all its columns are read as text. To read one, save it as a .csv file";
    } else {
      return Optional.empty();
    }
    return Optional.of(
        "%s %s, and give %s=NAME. An empty name asks for plain text."
            .formatted(name, fault, option));
  }

  private static boolean isTableHeader(String line) {
    return line.length() < LONGEST_HEADER && TABLE_HEADER.matcher(line).matches();
  }
}
