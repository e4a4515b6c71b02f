package org.actornas.web;

import java.util.List;
import org.actornas.protocol.work.Report;

/** The part of a {@link Report} that the HTTP interface shows. */
record ReportView(
    double reward,
    List<Report.NamedNumber> numbers,
    String failure,
    boolean stopped,
    int promotions) {
  static ReportView of(Report report) {
    return new ReportView(
        report.reward(), report.numbers(), report.failure(), report.stopped(), report.promotions());
  }
}
