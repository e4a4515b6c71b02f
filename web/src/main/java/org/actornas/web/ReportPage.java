package org.actornas.web;

import akka.http.javadsl.model.HttpResponse;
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
  /** Only nas report writes the files of the figures, so the page hides its links to them. */
  private static final String WITHOUT_FILES =
      "<style>.files { display: none !important; }</style></head>";

  private ReportPage() {}

  static HttpResponse of(List<Path> runs)
      throws IOException, UnreadableRunException, IncomparableRunsException {
    Path folder = Files.createTempDirectory("nas-report-");
    try {
      Path page =
          RunReport.write(folder, runs, Runs.PLANS, MeasureSettings.DEFAULT, warning -> {}).page();
      return Requests.file(
          "text/html; charset=UTF-8",
          Files.readString(page).replaceFirst("</head>", WITHOUT_FILES));
    } finally {
      Disk.deleteAll(folder);
    }
  }
}
