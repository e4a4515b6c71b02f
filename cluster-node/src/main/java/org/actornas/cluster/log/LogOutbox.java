package org.actornas.cluster.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.actornas.protocol.HostProtocol;

/** The log lines of runs that the host has yet to store. Thread-safe. */
public final class LogOutbox {
  /** The oldest lines are dropped beyond this number. The node's own log still has them. */
  private static final int MOST_LINES = 2000;

  /** The characters that certainly fit into one message between nodes. */
  private static final int MOST_CHARACTERS = 200_000;

  private final Deque<HostProtocol.LogLine> lines = new ArrayDeque<>();

  public synchronized void add(String run, String json) {
    if (json.length() <= MOST_CHARACTERS) {
      lines.addLast(new HostProtocol.LogLine(run, json));
    }
    if (lines.size() > MOST_LINES) {
      lines.removeFirst();
    }
  }

  /** Returns the oldest lines, as many as one message takes. */
  synchronized List<HostProtocol.LogLine> next() {
    List<HostProtocol.LogLine> next = new ArrayList<>();
    int room = MOST_CHARACTERS;
    for (HostProtocol.LogLine line : lines) {
      room -= line.json().length();
      if (room < 0) {
        break;
      }
      next.add(line);
    }
    return next;
  }

  synchronized void stored(List<HostProtocol.LogLine> sent) {
    sent.forEach(lines::removeFirstOccurrence);
  }
}
