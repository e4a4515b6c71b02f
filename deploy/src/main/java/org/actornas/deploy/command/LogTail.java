package org.actornas.deploy.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.actornas.search.logging.RecordedLog;

/**
 * Puts the lines of a growing log into the order of their times. Lines of other nodes arrive late,
 * so each line waits for some polls, and each poll reads the latest lines again.
 */
final class LogTail {
  private static final Duration OVERLAP = Duration.ofSeconds(30);

  /** The polls in which nodes find their cluster again. */
  private static final int CATCHING_UP = 120;

  private final int delay;
  private final NavigableMap<Instant, List<RecordedLog.Line>> waiting = new TreeMap<>();

  /** The poll in which each recent line has arrived. */
  private final Map<RecordedLog.Line, Integer> arrived = new HashMap<>();

  private Instant newest;
  private int polls;
  private Instant held = Instant.EPOCH;
  private int heldUntil;

  /**
   * @param known the lines of the last {@link #OVERLAP} that are shown already, or are not wanted
   * @param delay the polls for which a line waits
   */
  LogTail(List<RecordedLog.Line> known, int delay) {
    this.delay = delay;
    known.forEach(line -> arrived.put(line, 0));
    this.newest = known.isEmpty() ? Instant.EPOCH : known.get(known.size() - 1).time();
  }

  /** The time after which a poll must read, if the newest known line has this time. */
  static Instant since(Instant newest) {
    return newest.minus(OVERLAP);
  }

  Instant since() {
    return polls < heldUntil ? held : since(newest);
  }

  /** Notes an outage. Afterwards, the nodes send all their lines of that time. */
  void missed() {
    held = since();
    heldUntil = polls + CATCHING_UP;
  }

  /** Takes the lines of a poll, and returns those to show now. */
  List<RecordedLog.Line> next(List<RecordedLog.Line> polled) {
    polls++;
    for (RecordedLog.Line line : polled) {
      if (arrived.putIfAbsent(line, polls) == null) {
        waiting.computeIfAbsent(line.time(), any -> new ArrayList<>()).add(line);
        newest = Collections.max(List.of(newest, line.time()));
      }
    }
    Instant due =
        waiting.values().stream()
            .flatMap(List::stream)
            .filter(line -> polls - arrived.getOrDefault(line, 0) >= delay)
            .map(RecordedLog.Line::time)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    Collection<List<RecordedLog.Line>> ripe = waiting.headMap(due, true).values();
    List<RecordedLog.Line> shown = ripe.stream().flatMap(List::stream).toList();
    ripe.clear();
    arrived.keySet().removeIf(line -> line.time().isBefore(since()));
    return shown;
  }
}
