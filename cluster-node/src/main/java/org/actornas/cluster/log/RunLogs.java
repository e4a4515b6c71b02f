package org.actornas.cluster.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.HostProtocol;

/** Writes the log lines that nodes send into the folders of their runs, one file for each node. */
public final class RunLogs {
  /** A worker node names its last search in later lines too, which do not concern that search. */
  private static final Duration AFTER_END = Duration.ofSeconds(30);

  private final Path runs;
  private final LongSupplier nanoTime;

  /** When each search was last seen open. */
  private final Map<String, Long> open = new HashMap<>();

  /** The latest lines of each node, which it sends again if it gets no answer. */
  private final Map<String, Set<HostProtocol.LogLine>> latest = new HashMap<>();

  public RunLogs(Path runs, LongSupplier nanoTime) {
    this.runs = runs;
    this.nanoTime = nanoTime;
  }

  public void review(List<String> openSearches) {
    long now = nanoTime.getAsLong();
    openSearches.forEach(run -> open.put(run, now));
    if (open.values().removeIf(seen -> now - seen > AFTER_END.toNanos())) {
      latest.clear();
    }
  }

  public void store(String node, List<HostProtocol.LogLine> lines) {
    Set<HostProtocol.LogLine> known =
        Objects.requireNonNullElse(latest.put(node, Set.copyOf(lines)), Set.of());
    lines.stream()
        .filter(line -> open.containsKey(line.run()) && !known.contains(line))
        .collect(
            Collectors.groupingBy(
                HostProtocol.LogLine::run,
                Collectors.mapping(HostProtocol.LogLine::json, Collectors.toList())))
        .forEach((run, own) -> append(RunFile.LOGS.in(runs.resolve(run)), node, own));
  }

  private static void append(Path folder, String node, List<String> lines) {
    try {
      if (!Files.isDirectory(folder)) {
        Files.createDirectory(folder);
      }
      Files.write(
          folder.resolve(node.replaceAll("[^\\w.-]", "_") + ".jsonl"),
          lines,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND,
          LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      // The run is deleted, or its disk is full. The node's own log has the lines.
    }
  }
}
