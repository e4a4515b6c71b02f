package org.actornas.controller.search;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;

/** Logs where the first result was read, and keeps the history from repeating a doubt. */
final class FirstRemarks {
  private final SearchLog log;
  private final Set<String> doubts = new HashSet<>();
  private boolean hasQuoted;

  FirstRemarks(List<Trial> history, SearchLog log) {
    this.log = log;
    history.forEach(trial -> doubts.addAll(trial.result().remarks().doubts()));
  }

  /** Returns a new trial without the doubts that the history already has. */
  Trial sift(Trial trial) {
    Report report = trial.result();
    Remarks all = report.remarks();
    if (!hasQuoted && !all.quotes().isEmpty()) {
      hasQuoted = true;
      all.quotes().forEach(quote -> log.numberRead(trial, quote));
    }
    Remarks news =
        new Remarks(all.doubts().stream().filter(doubts::add).toList(), all.texts(), all.quotes());
    return report.course().map(course -> trial.with(report.with(course.with(news)))).orElse(trial);
  }
}
