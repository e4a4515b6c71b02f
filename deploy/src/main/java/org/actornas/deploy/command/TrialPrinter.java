package org.actornas.deploy.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.Runs;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.text.Printable;
import org.actornas.web.TrialOutput;

/** Prints the stdout and stderr of a trial as they grow, each below its name. */
final class TrialPrinter {
  private static final Pattern BETWEEN_BREAKS = Pattern.compile("[^\n\t]+");

  private final Source source;
  private final PrintWriter console;
  private final Map<String, Long> positions = new HashMap<>();
  private String lastFile = "";
  private boolean isInLine;

  /** Reads each file from a byte on. */
  @FunctionalInterface
  interface Source {
    TrialOutput read(Map<String, Long> from) throws Exception;
  }

  TrialPrinter(Source source, PrintWriter console) {
    this.source = source;
    this.console = console;
  }

  static Source in(Path folder, long trial) throws SearchFailedException {
    RunDirectory.config(folder);
    Run run = Runs.at(folder);
    return from -> TrialOutput.of(run, trial, from);
  }

  static Source onCluster(ClusterOptions cluster, GivenRun given, long trial)
      throws CommandException, InterruptedException {
    String run = ClusterRuns.find(cluster, given).run();
    ClusterClient client = cluster.client();
    return from -> {
      List<Map.Entry<String, String>> query =
          new ArrayList<>(List.of(Map.entry("run", run), Map.entry("trial", Long.toString(trial))));
      from.forEach((file, position) -> query.add(Map.entry("from", position + ":" + file)));
      return client.get("printed", query, TrialOutput.class);
    };
  }

  /**
   * Prints the last lines that each file has gained.
   *
   * @return why the trial has no files; empty if it has some
   */
  String printNew(int mostLines) throws Exception {
    Map<String, StringBuilder> texts = new LinkedHashMap<>();
    TrialOutput output;
    do {
      output = source.read(positions);
      for (TrialOutput.Excerpt part : output.files()) {
        texts.computeIfAbsent(part.path(), file -> new StringBuilder()).append(part.text());
        positions.put(part.path(), part.next());
      }
    } while (output.files().stream().anyMatch(TrialOutput.Excerpt::more));
    boolean isFirst = lastFile.isEmpty();
    texts.forEach(
        (file, text) -> {
          if (isFirst || !text.isEmpty()) {
            print(file, last(mostLines, text));
          }
        });
    console.flush();
    return output.message();
  }

  private static String last(int lines, StringBuilder text) {
    int start = text.length();
    for (int i = 0; i < lines && start > 0; i++) {
      start = text.lastIndexOf("\n", start - 2) + 1;
    }
    return text.substring(start);
  }

  private void print(String file, String text) {
    if (!file.equals(lastFile)) {
      endLine();
      console.println("==> " + Printable.of(file) + " <==");
      lastFile = file;
    }
    console.print(
        BETWEEN_BREAKS
            .matcher(text)
            .replaceAll(part -> Matcher.quoteReplacement(Printable.of(part.group()))));
    isInLine = !text.isEmpty() && !text.endsWith("\n");
  }

  /** Ends a line that the program has left open. */
  void endLine() {
    if (isInLine) {
      console.println();
      isInLine = false;
    }
  }
}
