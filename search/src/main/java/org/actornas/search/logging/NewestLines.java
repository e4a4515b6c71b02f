package org.actornas.search.logging;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.search.logging.RecordedLog.Filter;
import org.actornas.search.logging.RecordedLog.Line;

/** Reads log files backwards, and only as far as the wanted lines reach. */
final class NewestLines {
  /** Of the lines that cannot match, only every so many are parsed, to learn their time. */
  private static final int SAMPLED = 64;

  private NewestLines() {}

  static List<Path> byChange(List<Path> files, Comparator<Long> order) {
    Map<Path, Long> changed = new HashMap<>();
    files.forEach(file -> changed.put(file, file.toFile().lastModified()));
    return files.stream().sorted(Comparator.comparing(changed::get, order)).toList();
  }

  /** Returns the most recent matching lines, in chronological order. */
  static List<Line> of(List<Path> files, Filter filter, int limit, Instant after)
      throws IOException {
    List<Line> lines = List.of();
    for (Path file : byChange(files, Comparator.reverseOrder())) {
      lines = last(lines, newest(file, filter, limit, bound(lines, limit, after)), limit);
    }
    return lines;
  }

  /** Once there are enough lines, only later ones can replace them. */
  static Instant bound(List<Line> lines, int limit, Instant after) {
    return lines.isEmpty() || lines.size() < limit ? after : lines.get(0).time();
  }

  static List<Line> last(List<Line> some, List<Line> others, int limit) {
    // a line may be in the log of its node, and in that of its run
    List<Line> sorted =
        Stream.concat(some.stream(), others.stream())
            .distinct()
            .sorted(Comparator.comparing(Line::time))
            .toList();
    return sorted.subList(Math.max(0, sorted.size() - limit), sorted.size());
  }

  private static List<Line> newest(Path file, Filter filter, int limit, Instant after)
      throws IOException {
    List<Line> lines = new ArrayList<>();
    try (LinesFromEnd log = new LinesFromEnd(file)) {
      long unparsed = 0;
      for (Optional<String> text = log.next();
          text.isPresent() && lines.size() < limit;
          text = log.next()) {
        boolean mayMatch = filter.maySelect(text.get());
        if (mayMatch || unparsed++ % SAMPLED == 0) {
          Optional<Line> line = RecordedLog.parse(text.get());
          if (line.isPresent() && !line.get().time().isAfter(after)) {
            break;
          }
          line.filter(found -> mayMatch && filter.selects(found.event())).ifPresent(lines::add);
        }
      }
    } catch (FileNotFoundException e) {
      if (Files.exists(file)) {
        throw e;
      }
    }
    Collections.reverse(lines);
    return lines;
  }
}
