package org.actornas.deploy.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.config.ProblemKind;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.folder.Note;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunOutline;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.deploy.folder.SearchFailedException;
import org.actornas.deploy.folder.UnreadableRunException;
import org.actornas.deploy.run.RunDirectory;
import org.actornas.deploy.terminal.Numbers;
import org.actornas.deploy.terminal.Sparkline;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.deploy.text.Style;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description =
        "Show a search: progress, epochs, best architectures and doubts. Or show a training run.")
final class ShowCommand implements Callable<Integer> {
  private static final int LISTED = 10;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "RUN", description = "Folder of the run.")
  private Path folder = Path.of("");

  @Override
  public Integer call() throws SearchFailedException, UnreadableRunException, CommandException {
    Path run = RunDirectory.config(folder).resolveSibling("");
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    PrintWriter console = spec.commandLine().getOut();
    if (Run.isTraining(run)) {
      TrainingRun.lines(run, probe).forEach(console::println);
    } else {
      showSearch(Run.in(run).read(), probe, console);
      Optional<TrainingSummary> trained = TrainingRun.summary(run);
      if (trained.isPresent()) {
        console.println();
        trained.get().lines(probe).forEach(console::println);
      }
    }
    console.flush();
    return ExitCode.OK.code();
  }

  private static void showSearch(RunSnapshot record, TerminalProbe probe, PrintWriter console) {
    TextTable.lines(facts(record, probe.style())).forEach(console::println);
    if (!record.epochs().isEmpty()) {
      console.println();
      TextTable.lines(epochs(record)).forEach(console::println);
    }
    if (record.isByProgram() && record.best().isPresent()) {
      console.println();
      TextTable.lines(architectures(record)).forEach(console::println);
    }
    console.println();
    probe.wrapped(Note.about(record).stream().map(Note::text).toList()).forEach(console::println);
  }

  private static List<List<String>> facts(RunSnapshot record, Style style) {
    SearchConfig config = record.config();
    RunOutline outline = RunOutline.of(record, Instant.now());
    List<List<String>> facts = new ArrayList<>();
    facts.add(List.of("state", record.state().label()));
    facts.add(
        List.of(
            "search",
            "%s, seed %d".formatted(config.run().strategy().label(), config.run().seed())));
    record
        .sharedCorpus()
        .ifPresent(
            text ->
                facts.add(
                    List.of(
                        "text",
                        "%s, %,d words, word frequencies alone reach %s"
                            .formatted(
                                text.name(),
                                text.vocabulary(),
                                NumberText.perplexity(text.unigramPerplexity())))));
    String left =
        outline.remaining().map(time -> ", about " + Numbers.duration(time) + " left").orElse("");
    facts.add(
        List.of(
            "epochs",
            "%d of %d in %s%s"
                .formatted(
                    record.epochs().size(),
                    record.epochsPlanned(),
                    Numbers.duration(outline.elapsed()),
                    left)));
    if (record.epochs().size() > 1) {
      facts.add(
          List.of(
              record.isByProgram() ? "mean reward" : "mean perplexity",
              Sparkline.of(outline.curve(), style)));
    }
    if (!record.isByProgram()) {
      record.best().filter(Trial::succeeded).ifPresent(best -> addBest(facts, best));
    }
    return facts;
  }

  private static void addBest(List<List<String>> facts, Trial best) {
    facts.add(List.of("best cell", best.architecture().text()));
    facts.add(
        List.of(
            "its perplexity",
            best.resultText()
                + (best.stage() == Phase.DERIVATION
                    ? " on the whole validation split"
                    : " on one minibatch")));
  }

  /**
   * Returns a row for each of the best architectures: its reward, its choices and the folder of its
   * output. A hyphen means that the decision does not apply to the architecture.
   */
  private static List<List<String>> architectures(RunSnapshot record) {
    SearchSpace space = record.config().space();
    List<String> names = space.names();
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(names, "best reward", name -> name, "output"));
    for (Ranking.Entry entry : Objectives.REWARD.rank(record.history()).best(LISTED)) {
      Map<String, Object> choices = space.choicesOf(entry.architecture());
      rows.add(
          row(
              names,
              reward(entry),
              name -> choices.getOrDefault(name, "-").toString(),
              output(record, entry.step())));
    }
    return rows;
  }

  private static String reward(Ranking.Entry entry) {
    return NumberText.fourDigits(entry.report().reward())
        + (entry.counted() > 1 ? " (mean of %d)".formatted(entry.counted()) : "")
        + (entry.unstable() ? " (a repeat failed)" : "")
        + (entry.report().stopped() ? " (stopped)" : "");
  }

  /** Returns the evaluation program's output folder. Java evaluators have none. */
  private static String output(RunSnapshot record, long step) {
    return record.config().evaluation().kind().reads(ProblemKind.Keys.JAVA)
        ? "-"
        : RunFile.EVALUATIONS + "/" + step;
  }

  /** Returns a row for each epoch, with the columns that {@code nas run} shows. */
  private static List<List<String>> epochs(RunSnapshot record) {
    List<List<String>> rows = new ArrayList<>();
    List<Metric> columns = Metric.ofStatus(record.config().evaluation().isByProgram());
    rows.add(row(columns, "epoch", Metric::heading, "time"));
    for (EpochsFile.Epoch epoch : record.rankedEpochs()) {
      rows.add(
          row(
              columns,
              Integer.toString(epoch.epoch()),
              metric ->
                  metric.decimals() == 0
                          || (record.isByProgram() && Metric.REWARDS.contains(metric))
                      ? NumberText.fourDigits(epoch.value(metric))
                      : NumberText.decimal(epoch.value(metric), metric.decimals()),
              Numbers.duration(Duration.ofSeconds((long) epoch.seconds()))));
    }
    return rows;
  }

  private static <T> List<String> row(
      List<T> columns, String first, Function<T, String> cell, String last) {
    return Stream.of(Stream.of(first), columns.stream().map(cell), Stream.of(last))
        .flatMap(cells -> cells)
        .toList();
  }
}
