package org.actornas.programs.trial;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.work.Remarks;

/** Collects the remarks of a task's trials, one after the other. All must fit into one message. */
final class TaskRemarks {
  private static final int MOST_DOUBTS = 12;
  private static final int LONGEST_DOUBT = 800;
  private static final int MOST_TEXTS = 20;
  private static final int LONGEST_NAME = 100;
  private static final int LONGEST_TEXT = 4000;
  private static final int CHARACTERS_OF_TEXTS = 16_000;
  private static final int CHARACTERS_OF_QUOTES = 8000;

  private final int textRoom;
  private final Set<String> raised = new HashSet<>();
  private final List<String> doubts = new ArrayList<>();
  private final Map<String, String> texts = new LinkedHashMap<>();
  private final Map<String, String> quotes = new LinkedHashMap<>();
  private final Map<String, String> units = new LinkedHashMap<>();
  private int quoteRoom = CHARACTERS_OF_QUOTES;

  TaskRemarks(int trials) {
    this.textRoom = CHARACTERS_OF_TEXTS / Math.max(1, trials);
  }

  synchronized void beginTrial() {
    doubts.clear();
    texts.clear();
    quotes.clear();
    units.clear();
  }

  synchronized void doubt(String reason) {
    if (raised.size() < MOST_DOUBTS && raised.add(reason)) {
      doubts.add(cut(reason, LONGEST_DOUBT));
    }
  }

  /** Returns a warning if the text does not fit. */
  synchronized Optional<String> record(String name, String text) {
    int used =
        texts.entrySet().stream()
            .filter(one -> !one.getKey().equals(name))
            .mapToInt(one -> one.getKey().length() + one.getValue().length())
            .sum();
    int room = Math.min(LONGEST_TEXT, textRoom - used - name.length());
    boolean hasPlace =
        room >= 0
            && name.length() <= LONGEST_NAME
            && (texts.size() < MOST_TEXTS || texts.containsKey(name));
    if (hasPlace) {
      texts.put(cut(name, LONGEST_NAME), cut(text, room));
    }
    return hasPlace && text.length() <= room
        ? Optional.empty()
        : Optional.of(
            "a text was cut or left out. A trial may record %d texts, with %d characters in a name, %d in a text and %d in all. Write more into a file in the trial's folder"
                .formatted(MOST_TEXTS, LONGEST_NAME, LONGEST_TEXT, textRoom));
  }

  synchronized void quote(String name, String line) {
    quoteRoom -= name.length() + line.length();
    if (quoteRoom >= 0) {
      quotes.put(name, line);
    }
  }

  synchronized void unit(String name, String unit) {
    units.put(name, unit);
  }

  synchronized Remarks ofTrial() {
    return Remarks.of(doubts, texts, quotes, units);
  }

  /** Also drops half a surrogate pair, which UTF-8 cannot hold. */
  private static String cut(String text, int length) {
    return text.substring(0, Math.min(length, text.length())).replaceAll("\\p{Cs}", "");
  }
}
