package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.deploy.study.StudyRecord;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;
import org.actornas.search.evidence.IncomparableRunsException;
import org.actornas.search.evidence.RunReport;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    aliases = "compare",
    description = {
      "Write a report on finished runs: did the controller learn anything?",
      "The report is one page with figures and tables. Each is also written as a file."
    })
final class ReportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "RUN",
      arity = "1..*",
      description = "Name or folder of a finished run or of a study; several runs are compared.")
  private List<GivenRun> given = new ArrayList<>();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Folder of the report (default: the run's own folder; for a cluster's run ./NAME; for several runs ./report).")
  private @Nullable Path out;

  @Option(
      names = "--permutations",
      paramLabel = "N",
      defaultValue = "999",
      description = "Permutations of each Mantel test (${DEFAULT-VALUE}).")
  private int permutations = MeasureSettings.DEFAULT.permutations();

  @Mixin private ReferenceOption against = new ReferenceOption();

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    if (permutations < 1) {
      throw new CommandException(
          ExitCode.USAGE, "--permutations %d: expected at least 1".formatted(permutations));
    }
    ClusterRuns remote = new ClusterRuns(cluster);
    try (remote) {
      List<Path> runs = new ArrayList<>();
      for (GivenRun run : given) {
        runs.addAll(
            cluster.holds(run)
                ? remote.copyAll(run, spec.commandLine().getErr()::println)
                : List.of(run.folderOfRuns()));
      }
      Path folder = out != null ? out : usualFolder();
      List<String> ofStudy =
          against.rows().isEmpty() && runs.size() == 1
              ? StudyRecord.read(runs.get(0)).map(StudyRecord::against).orElse(List.of())
              : List.of();
      try {
        return write(runs, folder, remote, ofStudy.isEmpty() ? against.rows() : ofStudy);
      } catch (IncomparableRunsException e) {
        if (ofStudy.isEmpty()) {
          throw e;
        }
        return write(runs, folder, remote, List.of()); // the study's row has no finished search yet
      }
    } catch (UnreadableRunException | IncomparableRunsException e) {
      throw remote.named(e);
    }
  }

  private Path usualFolder() throws CommandException {
    if (given.size() > 1) {
      return Path.of("report");
    }
    GivenRun run = given.get(0);
    if (!cluster.holds(run)) {
      return run.folderOfRuns();
    }
    Path folder = Path.of(run.search());
    if (GivenRun.isRun(folder)) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "./%s is a run on this machine, which has its own report. Choose a folder by --out."
              .formatted(folder));
    }
    return folder;
  }

  private int write(List<Path> runs, Path directory, ClusterRuns remote, List<String> references)
      throws CommandException, UnreadableRunException, IncomparableRunsException {
    PrintWriter err = spec.commandLine().getErr();
    RunReport report;
    try {
      report =
          RunReport.write(
              directory,
              runs,
              Runs.PLANS,
              new MeasureSettings(permutations, MeasureSettings.DEFAULT.seed(), references),
              warning -> {
                err.println(Diagnostic.warning("run-incomplete", remote.named(warning)).line());
                err.flush();
              });
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "the report can't be written to %s: %s".formatted(directory, FailureText.of(e)),
          e);
    }
    PrintWriter console = spec.commandLine().getOut();
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    probe.wrapped(List.of(Printable.of(report.summary()))).forEach(console::println);
    console.println();
    for (ResultTable table : report.tables()) {
      probe.wrapped(List.of(Printable.of(table.title()))).forEach(console::println);
      TextTable.lines(table).forEach(console::println);
      console.println();
    }
    List<String> sentences =
        Stream.concat(
                report.tables().stream().map(ResultTable::caption).distinct(),
                report.verdict().stream())
            .map(Printable::of)
            .toList();
    probe.wrapped(sentences).forEach(console::println);
    console.println();
    console.println("report  " + report.page());
    console.flush();
    return ExitCode.OK.code();
  }
}
