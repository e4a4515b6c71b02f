package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.BoundHint;
import org.actornas.deploy.terminal.Numbers;
import org.actornas.deploy.terminal.RemarkLines;
import org.actornas.deploy.terminal.ResultTables;
import org.actornas.deploy.terminal.Sparkline;
import org.actornas.deploy.terminal.SummaryView;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.languagemodel.training.EndReason;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.Presentation;
import org.actornas.runs.Run;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunFacts;
import org.actornas.runs.RunOutline;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.Summary;
import org.actornas.runs.TrialsCsv;
import org.actornas.runs.TrialsJson;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.Runs;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description =
        "Show a search: progress, epochs, best architectures and warnings. Or show a training run.")
final class ShowCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "RUN", description = "Name or folder of the run.")
  private GivenRun given = GivenRun.NONE;

  @Option(
      names = "--csv",
      description = "Print a row for each trial, with its state, duration, choices and numbers.")
  private boolean csv;

  @Option(
      names = "--json",
      description = "Print the same rows and the best architectures as a JSON object.")
  private boolean json;

  @Option(
      names = "--model",
      description =
          "Print the folder of the trained model. During the training, first export the leading model into latest/.")
  private boolean model;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    if (model) {
      return showModel();
    }
    ClusterRuns remote = new ClusterRuns(cluster);
    try (remote) {
      if (cluster.holds(given)) {
        return show(remote.copy(given), remote.original(given), remote);
      }
      Path run = RunDirectory.config(given.folder()).resolveSibling("");
      return show(run, run, remote);
    } catch (UnreadableRunException e) {
      throw remote.named(e);
    }
  }

  /**
   * Returns the output of {@code --json}.
   *
   * @param run the original folder, or a copy of it
   */
  static String trials(Path run, Path original)
      throws UnreadableRunException, InvalidConfigException {
    RunSnapshot search = Runs.at(run).read();
    String job = new ConfigSources().run(RunFile.CONFIG.in(run)).resolve().settings().job();
    return TrialsJson.of(search, original, job) + "\n";
  }

  private int showModel() throws Exception {
    if (csv || json) {
      throw new CommandException(ExitCode.USAGE, "--model excludes --csv and --json");
    }
    if (cluster.holds(given)) {
      throw new CommandException(
          ExitCode.USAGE,
          "--model needs a run on this machine. Download the model: "
              + cluster.suggest("fetch", given.search(), "--latest"));
    }
    spec.commandLine()
        .getOut()
        .println(GivenModel.of(RunDirectory.config(given.folder()).resolveSibling("")));
    return ExitCode.OK.code();
  }

  /**
   * @param run the original folder, or a copy of it
   */
  private int show(Path run, Path original, ClusterRuns remote)
      throws UnreadableRunException, CommandException, InvalidConfigException {
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    PrintWriter console = spec.commandLine().getOut();
    if (csv && json) {
      throw new CommandException(ExitCode.USAGE, "--csv and --json exclude each other");
    }
    if (csv || json) {
      if (Run.isTraining(run)) {
        throw new CommandException(
            ExitCode.USAGE,
            "%s is a training run, which has no trials. %s needs a search"
                .formatted(run, csv ? "--csv" : "--json"));
      }
      console.print(csv ? TrialsCsv.of(Runs.at(run).read()) : trials(run, original));
    } else if (Run.isTraining(run) || (RunModel.hasBase(run) && SupernetTraining.hasRun(run))) {
      TrainingRun.lines(run, probe).forEach(console::println);
    } else {
      RunSnapshot record = Runs.at(run).read();
      showSearch(record, run, probe, console);
      // nas train takes only architectures that have a written form
      Optional<TrainingSummary> trained =
          record.presentation().forms().isEmpty() ? Optional.empty() : TrainingRun.summary(run);
      showEnd(record, run, probe, console);
      List<Diagnostic> notes = new ArrayList<>(RunDiagnostics.about(record));
      BoundHint.about(record).ifPresent(notes::add);
      if (trained.isPresent()) {
        console.println();
        trained.get().numbers(probe).stream().map(remote::named).forEach(console::println);
        notes.removeIf(one -> isReplaced(one, record, trained.get()));
        List<String> said = notes.stream().map(Diagnostic::code).toList();
        trained.get().diagnostics().stream()
            .filter(one -> !said.contains(one.code()))
            .forEach(notes::add);
      }
      console.println();
      probe
          .wrapped(
              notes.stream()
                  .sorted(Comparator.comparing(Diagnostic::isWarning))
                  .map(Diagnostic::line)
                  .map(Printable::of)
                  .toList())
          .forEach(console::println);
    }
    console.flush();
    return ExitCode.OK.code();
  }

  /**
   * Whether the numbers of the trained model say the same as a note on the search, or outdate it.
   */
  private static boolean isReplaced(Diagnostic note, RunSnapshot search, TrainingSummary trained) {
    return switch (note.code()) {
      case "frequencies", "text-repeats" -> !note.isWarning();
      case "result" -> search.finals().filter(finals -> finals.models().size() == 1).isPresent();
      case "hardly-trained" -> !trained.result().ended().equals(EndReason.FINALS_BUDGET.label());
      default -> false;
    };
  }

  private static void showSearch(
      RunSnapshot record, Path run, TerminalProbe probe, PrintWriter console)
      throws UnreadableRunException {
    List<List<String>> facts = new ArrayList<>(facts(record, probe.style()));
    Stream.of(
            List.of("submitter", Printable.of(Runs.at(run).submitter())),
            List.of("code", Printable.of(record.problem().code().text())))
        .filter(fact -> Run.isSubmitted(run) && !fact.get(1).isEmpty())
        .forEach(facts::add);
    boolean searches = !RunModel.hasBase(run);
    if (!searches) { // its one epoch only scores the base model
      facts.removeIf(fact -> List.of("search", "epochs").contains(fact.get(0)));
    }
    TextTable.lines(facts).forEach(console::println);
    List<ResultTable> own = Runs.at(run).leadingTables();
    for (ResultTable table : own) {
      console.println();
      ResultTables.lines(table).forEach(console::println);
    }
    ResultTables tables = new ResultTables(record, run);
    if (!record.epochs().isEmpty() && searches) {
      console.println();
      if (record.presentation().notation().isEmpty()) {
        record.history().stream().findFirst().flatMap(tables::caption).ifPresent(console::println);
      }
      TextTable.lines(epochs(record)).forEach(console::println);
      if (record.ranksAllTrials() && !record.objectives().constraints().isEmpty()) {
        probe.wrapped(List.of(TradeOffs.BEST_AND_MEAN)).forEach(console::println);
      }
    }
    if (record.presentation().notation().isEmpty() && !record.top().isEmpty() && own.isEmpty()) {
      console.println();
      tables.best().forEach(console::println);
    }
    Optional<FinalsTable> finals = record.finalsTable();
    if (finals.isPresent() && own.isEmpty()) {
      console.println();
      ResultTables.finals(finals.get(), probe.style().width()).forEach(console::println);
    }
    List<String> front = tables.front();
    if (!front.isEmpty() && own.isEmpty()) {
      console.println();
      front.forEach(console::println);
    }
    RemarkLines.of(record, probe.style()).forEach(console::println);
  }

  /** Shows the time and the sample of a search that has ended. */
  private static void showEnd(
      RunSnapshot record, Path run, TerminalProbe probe, PrintWriter console)
      throws UnreadableRunException {
    if (record.state() != RunState.FINISHED || !RunFacts.exist(run)) {
      return;
    }
    try {
      SummaryView view =
          new SummaryView(Summary.of(RunFacts.read(run), record, run), probe.resultStyle());
      Stream.concat(view.time().stream(), view.sample().stream())
          .map(line -> line.replaceFirst("^  ", ""))
          .forEach(console::println);
    } catch (IOException e) {
      throw new UnreadableRunException(run, FailureText.of(e), e);
    }
  }

  private static List<List<String>> facts(RunSnapshot record, Style style) {
    Objective objective = record.shown().main();
    RunOutline outline = RunOutline.of(record, Optional.empty());
    List<List<String>> facts = new ArrayList<>();
    facts.add(List.of("state", record.state().label()));
    facts.add(
        List.of(
            "search", "%s, seed %d".formatted(record.plan().strategyName(), record.plan().seed())));
    record.presentation().mainFacts(record).forEach((name, fact) -> facts.add(List.of(name, fact)));
    String left =
        outline.remaining().map(time -> ", about " + Numbers.duration(time) + " left").orElse("");
    String time = " in " + Numbers.duration(outline.elapsed()) + left;
    Budget budget = record.problem().schedule().budget();
    if (record.ranksAllTrials()) {
      // only finished epochs have a duration
      String span = record.state() == RunState.FINISHED ? time : left;
      facts.add(List.of("trials", record.trials() + (budget.replacesEpochs() ? span : "")));
    }
    if (!record.ranksAllTrials() || !budget.replacesEpochs()) {
      facts.add(List.of("epochs", record.epochs().size() + " of " + record.epochsPlanned() + time));
    }
    if (!budget.parts().isEmpty()) {
      facts.add(
          List.of(
              "budget",
              budget.parts().stream()
                  .map(part -> part.label() + " " + budget.text(part))
                  .collect(Collectors.joining(", "))));
    }
    if (record.epochs().size() > 1) {
      facts.add(
          List.of(
              "mean " + objective.name(),
              Sparkline.of(outline.curve().stream().map(outline::shownValue).toList(), style)));
    }
    Presentation presentation = record.presentation();
    Optional<Function<Architecture, String>> notation = presentation.notation();
    if (notation.isPresent() && !record.top().isEmpty()) {
      Trial best = record.top().get(0).trial();
      String data = presentation.measuredOn(best).map(name -> " on " + name).orElse("");
      facts.add(
          List.of(
              Presentation.subject(best, presentation.noun()),
              notation.get().apply(best.architecture())));
      facts.add(
          List.of("its " + objective.name(), objective.text(objective.of(best.result())) + data));
    }
    return facts;
  }

  /** Returns a row for each epoch, with the columns of the controller only if there is one. */
  private static List<List<String>> epochs(RunSnapshot record) {
    List<List<String>> rows = new ArrayList<>();
    Objectives objectives = record.shown();
    List<Metric> columns =
        record.plan().strategy().hasPolicy()
            ? Metric.ofStatus(objectives)
            : List.of(Metric.mean(objectives), Metric.best(objectives));
    if (record.ranksAllTrials() && !record.plan().strategy().usesMemory()) {
      columns = new ArrayList<>(columns);
      columns.removeAll(List.of(Metric.RECONSTRUCTION_LOSS, Metric.BUFFER_SIZE));
    }
    boolean countsTrials =
        record.ranksAllTrials() && record.problem().schedule().budget().replacesEpochs();
    Map<Integer, List<Trial>> byEpoch =
        record.history().stream().collect(Collectors.groupingBy(Trial::epoch));
    long trials = 0;
    rows.add(
        row(
            columns,
            countsTrials ? "trials" : "epoch",
            metric -> metric.heading(objectives),
            "time"));
    for (EpochsFile.Epoch epoch : record.shownEpochs()) {
      trials += RunSnapshot.trials(byEpoch.getOrDefault(epoch.epoch(), List.of()));
      rows.add(
          row(
              columns,
              Long.toString(countsTrials ? trials : epoch.epoch()),
              metric -> metric.text(objectives, epoch.value(metric)),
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
