package org.actornas.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.checkpoint.Disk;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;
import org.actornas.search.evidence.IncomparableRunsException;
import org.actornas.search.evidence.RunReport;

/** Renders a report on the given runs as an HTML page, without leaving files behind. */
final class ReportPage {
  private ReportPage() {}

  static String of(List<Path> runs)
      throws IOException, UnreadableRunException, IncomparableRunsException {
    Path folder = Files.createTempDirectory("nas-report-");
    try {
      return Files.readString(
          RunReport.write(folder, runs, Runs.PLANS, MeasureSettings.DEFAULT, warning -> {}).page());
    } finally {
      Disk.deleteAll(folder);
    }
  }
}
