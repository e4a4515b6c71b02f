package org.actornas.search.logging;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.Run;
import org.actornas.runs.SearchBook;
import org.slf4j.event.Level;

/** The log files in a folder: those of one process, or of several nodes of a cluster. */
public final class RecordedLog {
  /** The most lines of one answer to a follower or a web client. */
  public static final int MOST_LINES = 5000;

  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** How long after a search's start or end its first or last line may be logged. */
  private static final Duration SLACK = Duration.ofMinutes(1);

  private final List<Path> own;

  /** The logs of nodes, which have the lines of other searches too. */
  private final List<Path> shared;

  /** The time in which the shared files can have lines of this search. */
  private final Instant from;

  private final Instant until;

  private RecordedLog(List<Path> own, List<Path> shared, Instant from, Instant until) {
    this.own = own;
    this.shared = shared;
    this.from = from;
    this.until = until;
  }

  /**
   * Some lines, in chronological order.
   *
   * @param cursor says where the next lines begin
   * @param gap whether lines before these may be missing, although they were asked for
   */
  public record Lines(List<Line> lines, String cursor, boolean gap) {}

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
    /** Rules most lines out without parsing them. */
    boolean maySelect(String line) {
      return line.contains(event)
          && line.contains(text)
          && (run.isEmpty() || line.contains('"' + run + '"'))
          && (least.toInt() <= Level.DEBUG.toInt()
              || Stream.of(Level.values())
                  .anyMatch(
                      level ->
                          level.toInt() >= least.toInt()
                              && line.contains(level.name().toLowerCase(Locale.ROOT))));
    }

    /** Whether it can select lines that nodes do not send to the folder of their run. */
    private boolean selectsDetails() {
      Level lowest = LogEvent.named(event).map(LogEvent::level).orElse(least);
      return Math.max(lowest.toInt(), least.toInt()) < Level.INFO.toInt();
    }

    boolean selects(JsonNode line) {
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

  /** Finds the log files in a folder, which may not exist. */
  public static RecordedLog in(Path folder) throws IOException {
    return new RecordedLog(list(folder), List.of(), Instant.MIN, Instant.MAX);
  }

  private static List<Path> list(Path folder) throws IOException {
    return (Files.isDirectory(folder) ? Disk.list(folder) : List.<Path>of())
        .stream()
            .filter(file -> file.toString().endsWith(".jsonl"))
            .filter(file -> Files.isRegularFile(file, NOFOLLOW_LINKS))
            .toList();
  }

  /** Finds the log files in the folder of a run. */
  public static RecordedLog ofRun(Path run) throws IOException {
    Path logs = RunFile.LOGS.in(run);
    return new RecordedLog(
        Files.isSymbolicLink(logs) ? List.of() : list(logs), List.of(), Instant.MIN, Instant.MAX);
  }

  /**
   * Finds the log files of a run. On a cluster, its folder has the lines of all nodes from the
   * level info on, and the nodes' own files have the rest.
   */
  public static RecordedLog ofRun(Path run, Path nodeLogs) throws IOException {
    RecordedLog log = ofRun(run);
    if (!Run.isSubmitted(run)) {
      return log;
    }
    Optional<HostedSearch> search = SearchBook.search(run);
    Instant saved = Files.getLastModifiedTime(RunFile.CLUSTER_SEARCH.in(run)).toInstant();
    return new RecordedLog(
        log.own,
        list(nodeLogs),
        // earlier lines with this name are those of a deleted search
        search.map(known -> Instant.parse(known.accepted())).orElse(Instant.MIN),
        search.filter(known -> !known.stage().isOpen()).isPresent()
            ? saved.plus(SLACK)
            : Instant.MAX);
  }

  /** The log files, in no particular order. */
  public List<Path> files() {
    return Stream.concat(shared.stream(), own.stream()).toList();
  }

  /** Whether the logs of the nodes have a line of a search. */
  public boolean nodesKnow(String run) throws IOException {
    return !ofNodes(new Filter(Level.TRACE, "", "", run, ""), 1, Instant.MIN).isEmpty();
  }

  /**
   * Returns the most recent matching lines, in chronological order.
   *
   * @param after the exclusive lower bound on the time
   */
  public List<Line> newest(Filter filter, int limit, Instant after) throws IOException {
    List<Line> lines = NewestLines.of(own, filter, limit, after);
    return NewestLines.last(
        lines, ofNodes(filter, limit, NewestLines.bound(lines, limit, after)), limit);
  }

  /**
   * Returns the lines that were written since an earlier call, or the oldest of them if they are
   * many.
   *
   * @param after the time that counts where the cursor does not apply, such as in the nodes' logs
   * @param cursor that of the earlier call; empty for the {@link #newest} lines
   */
  public Lines next(Filter filter, int limit, Instant after, String cursor) throws IOException {
    LogCursor end = LogCursor.atEnd(own);
    LogCursor position = cursor.isEmpty() ? end : LogCursor.parse(cursor);
    if (cursor.isEmpty() || position.isStrangerTo(end)) {
      return new Lines(newest(filter, limit, after), end.text(), !cursor.isEmpty());
    }
    List<Line> lines = new ArrayList<>();
    for (Path file : NewestLines.byChange(own, Comparator.naturalOrder())) {
      if (lines.size() < limit) {
        position.advance(
            file,
            text -> {
              if (filter.maySelect(text)) {
                parse(text).filter(line -> filter.selects(line.event())).ifPresent(lines::add);
              }
              return lines.size() < limit;
            });
      }
    }
    List<Line> ofNodes = ofNodes(filter, limit, after);
    return new Lines(
        NewestLines.last(lines, ofNodes, Integer.MAX_VALUE),
        position.text(),
        ofNodes.size() >= limit);
  }

  private List<Line> ofNodes(Filter filter, int limit, Instant after) throws IOException {
    if (shared.isEmpty() || (!filter.selectsDetails() && hasOwnBeginning())) {
      return List.of();
    }
    List<Path> files = new ArrayList<>();
    for (Path file : shared) {
      if (beginnings(List.of(file)).noneMatch(time -> time.isAfter(until))) {
        files.add(file);
      }
    }
    return NewestLines.of(files, filter, limit, Collections.max(List.of(after, from)));
  }

  /** The folder lacks the beginning after rotation, or if a release has not sent it any lines. */
  private boolean hasOwnBeginning() throws IOException {
    return beginnings(own).anyMatch(time -> time.minus(SLACK).isBefore(from));
  }

  private static Stream<Instant> beginnings(List<Path> files) throws IOException {
    return LogCursor.firstLines(files).stream()
        .flatMap(text -> parse(text).stream())
        .map(Line::time);
  }

  /** Parses a line. Empty if the process is still writing it. */
  public static Optional<Line> parse(String text) {
    try {
      JsonNode event = JSON.readTree(text);
      return Optional.of(new Line(Instant.parse(event.path("time").asText()), event));
    } catch (JsonProcessingException | DateTimeException e) {
      return Optional.empty();
    }
  }
}
