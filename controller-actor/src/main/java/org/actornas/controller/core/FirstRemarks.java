package org.actornas.controller.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;

/**
 * Logs where the first result was read, and keeps the history from repeating a doubt. Also compares
 * the units of all nodes and of earlier processes, which no worker knows.
 */
final class FirstRemarks {
  private final SearchLog log;
  private final Set<String> doubts = new HashSet<>();
  private final Map<String, String> units = new HashMap<>();
  private boolean hasQuoted;

  FirstRemarks(List<Trial> history, SearchLog log) {
    this.log = log;
    for (Trial trial : history) {
      Remarks known = trial.result().remarks();
      doubts.addAll(known.doubts());
      known.units().forEach(unit -> units.putIfAbsent(unit.name(), unit.text()));
    }
  }

  /** Returns a new trial without the doubts and units that the history already has. */
  Trial sift(Trial trial) {
    Report report = trial.result();
    Remarks all = report.remarks();
    if (!hasQuoted && !all.quotes().isEmpty()) {
      hasQuoted = true;
      all.quotes().forEach(quote -> log.numberRead(trial, quote));
    }
    List<String> raised = new ArrayList<>(all.doubts());
    List<Remarks.NamedText> newUnits = new ArrayList<>();
    for (Remarks.NamedText unit : all.units()) {
      String first = units.putIfAbsent(unit.name(), unit.text());
      if (first == null) {
        newUnits.add(unit);
      } else if (!first.equals(unit.text())) {
        raised.add(Remarks.changedUnit(unit.name(), first, unit.text()));
      }
    }
    Remarks news =
        new Remarks(
            raised.stream().filter(doubts::add).toList(), all.texts(), all.quotes(), newUnits);
    return report.course().map(course -> trial.with(report.with(course.with(news)))).orElse(trial);
  }
}
