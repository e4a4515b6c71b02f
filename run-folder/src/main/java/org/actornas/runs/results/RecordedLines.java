package org.actornas.runs.results;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.actornas.checkpoint.DamagedFileException;

/**
 * The lines of a text file of a run.
 *
 * @param lines the parsed lines, in order
 * @param torn whether the last line has no line feed, because the process exited while writing it.
 *     Such a line is left out.
 */
public record RecordedLines<T>(List<T> lines, boolean torn) {
  public RecordedLines {
    lines = List.copyOf(lines);
  }

  /**
   * Reads a file.
   *
   * @param expected returns the header that the file should have, given its first line; empty if it
   *     should have none. Files from older releases may lack the last columns.
   * @param parser a function that parses one line. It throws {@link IllegalArgumentException} if a
   *     line is invalid
   * @throws DamagedFileException if a line is invalid
   */
  public static <T> RecordedLines<T> read(
      Path file, UnaryOperator<String> expected, Function<String, T> parser) throws IOException {
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    int whole = text.lastIndexOf('\n') + 1;
    List<String> lines = text.substring(0, whole).lines().toList();
    String header = expected.apply(lines.isEmpty() ? "" : lines.get(0));
    int first = header.isEmpty() ? 0 : 1;
    if (first == 1 && (lines.isEmpty() || !(header + ",").startsWith(lines.get(0) + ","))) {
      throw new DamagedFileException(file, "its first line should be " + header);
    }
    List<T> values = new ArrayList<>();
    for (int i = first; i < lines.size(); i++) {
      try {
        values.add(parser.apply(lines.get(i)));
      } catch (IllegalArgumentException e) {
        throw new DamagedFileException(file, "line " + (i + 1) + ": " + e.getMessage(), e);
      }
    }
    return new RecordedLines<>(values, whole < text.length());
  }
}
