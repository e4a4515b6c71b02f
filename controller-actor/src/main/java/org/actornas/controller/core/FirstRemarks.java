package org.actornas.controller.core;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;

/** Logs where the first result was read, and keeps the history from repeating a doubt or a unit. */
final class FirstRemarks {
  private final SearchLog log;
  private final Set<String> doubts = new HashSet<>();
  private final Set<String> withUnit = new HashSet<>();
  private boolean hasQuoted;

  FirstRemarks(List<Trial> history, SearchLog log) {
    this.log = log;
    for (Trial trial : history) {
      Remarks known = trial.result().remarks();
      doubts.addAll(known.doubts());
      known.units().forEach(unit -> withUnit.add(unit.name()));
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
    List<Remarks.NamedText> newUnits =
        all.units().stream()
            .filter(unit -> !report.hasFailed() && withUnit.add(unit.name()))
            .toList();
    List<String> newDoubts = all.doubts().stream().filter(doubts::add).toList();
    Remarks news = new Remarks(newDoubts, all.texts(), all.quotes(), newUnits);
    return report.course().map(course -> trial.with(report.with(course.with(news)))).orElse(trial);
  }
}
