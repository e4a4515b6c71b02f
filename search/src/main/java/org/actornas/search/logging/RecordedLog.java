package org.actornas.search.logging;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.Run;
import org.slf4j.event.Level;

/**
 * The log files in a folder: those of one process, or of several nodes of a cluster.
 *
 * @param files the log files, in no particular order
 */
public record RecordedLog(List<Path> files) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** A line of a log. */
  public record Line(Instant time, JsonNode event) {}

  /**
   * Selects lines. An empty string matches everything.
   *
   * @param least the lowest level of the selected lines
   * @param event the name of the event
   * @param run the search that the line belongs to
   * @param text a substring to match
   */
  public record Filter(Level least, String event, String worker, String run, String text) {
    private boolean selects(JsonNode line) {
      return isAtLeast(line.path("level").asText())
          && is(event, line.path("event"))
          && is(worker, line.path("worker"))
          && is(run, line.path("run"))
          && !isChatter(line);
    }

    /** The events of a search on a cluster already say what the warnings of libraries say. */
    private boolean isChatter(JsonNode line) {
      return !run.isEmpty()
          && least.toInt() >= Level.INFO.toInt()
          && !line.has("event")
          && !line.path("level").asText().equals("error");
    }

    private static boolean is(String wanted, JsonNode value) {
      return wanted.isEmpty() || value.asText().equals(wanted);
    }

    private boolean isAtLeast(String level) {
      return Stream.of(Level.values())
          .filter(known -> known.name().equalsIgnoreCase(level))
          .anyMatch(known -> known.toInt() >= least.toInt());
    }
  }

  /** Finds the log files in folders, which may not exist. */
  public static RecordedLog in(Path... folders) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path folder : folders) {
      if (Files.isDirectory(folder)) {
        files.addAll(Disk.list(folder));
      }
    }
    return new RecordedLog(
        files.stream()
            .filter(file -> file.toString().endsWith(".jsonl"))
            .filter(file -> Files.isRegularFile(file, NOFOLLOW_LINKS))
            .toList());
  }

  /**
   * Finds the log files of a run. On a cluster, its folder has the lines of all nodes from the
   * level info on, and the nodes' own files have the rest.
   */
  public static RecordedLog ofRun(Path run, Path... nodeLogs) throws IOException {
    Stream<Path> own = Stream.of(RunFile.LOGS.in(run)).filter(logs -> !Files.isSymbolicLink(logs));
    return in(
        (Run.isSubmitted(run) ? Stream.concat(Stream.of(nodeLogs), own) : own)
            .toArray(Path[]::new));
  }

  /**
   * Returns the most recent matching lines, in chronological order.
   *
   * @param after the exclusive lower bound on the time
   */
  public List<Line> newest(Filter filter, int limit, Instant after) throws IOException {
    List<Line> lines = new ArrayList<>();
    for (Path file : files) {
      lines.addAll(newest(file, filter, limit, after));
    }
    // a line may be in the log of its node, and in that of its run
    List<Line> sorted = lines.stream().distinct().sorted(Comparator.comparing(Line::time)).toList();
    return sorted.subList(Math.max(0, sorted.size() - limit), sorted.size());
  }

  private static List<Line> newest(Path file, Filter filter, int limit, Instant after)
      throws IOException {
    List<Line> lines = new ArrayList<>();
    try (LinesFromEnd log = new LinesFromEnd(file)) {
      for (Optional<String> text = log.next();
          text.isPresent() && lines.size() < limit;
          text = log.next()) {
        if (after.equals(Instant.MIN) && !text.get().contains(filter.event())) {
          continue; // spares the parser
        }
        Optional<Line> line = parse(text.get());
        if (line.isPresent() && !line.get().time().isAfter(after)) {
          break;
        }
        if (text.get().contains(filter.text())) {
          line.filter(found -> filter.selects(found.event())).ifPresent(lines::add);
        }
      }
    }
    return lines;
  }

  /** Parses a line. Empty if the process is still writing it. */
  private static Optional<Line> parse(String text) {
    try {
      JsonNode event = JSON.readTree(text);
      return Optional.of(new Line(Instant.parse(event.path("time").asText()), event));
    } catch (JsonProcessingException | DateTimeException e) {
      return Optional.empty();
    }
  }
}
