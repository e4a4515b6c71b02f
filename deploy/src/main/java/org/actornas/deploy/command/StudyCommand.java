package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.actornas.deploy.study.StrategyCode;
import org.actornas.deploy.study.StudyRecord;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.terminal.DistinctLines;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.languagemodel.CorpusWorkload;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunInputs;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.problem.StartFolder;
import org.actornas.worker.engine.Workload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    description = {
      "Run the paper's experiment: search with each strategy and seed, train architectures of each search"
          + " from scratch, and write one report. Without shared weights, nothing"
          + " is trained.",
      "By default, it compares random, enas and enas-memory with the seed of the configuration,"
          + " and for your own program also predictor.",
      "With --run-id it continues an earlier study of that name, or extends it by the strategies, seeds or variants that you name."
    })
final class StudyCommand implements Callable<Integer> {
  private final SearchRunner runner;
  private final PrintStream out;
  private final PrintStream err;

  private final Consumer<String> notes;

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Mixin private StudyOptions searches = new StudyOptions();

  @Mixin private ReferenceOption against = new ReferenceOption();

  @Option(
      names = "--no-training",
      description =
          "Do not train the study's best architecture at the end; nas train can do it later.")
  private boolean noTraining;

  StudyCommand(SearchRunner runner, PrintStream out, PrintStream err) {
    this.runner = runner;
    this.out = out;
    this.err = err;
    this.notes = new DistinctLines(err::println);
  }

  @Override
  public Integer call() throws Exception {
    ResolvedConfig written =
        StartFolder.record(config.sources().forStudy().continuingNamedRun()).resolve();
    written.notes().forEach(note -> notes.accept(note.line()));
    RecipeLines.ofSearch(written.settings()).forEach(notes);
    SettingNotes.ofEvaluation(written).forEach(note -> notes.accept(note.line()));
    SettingNotes.ofDevices(written).forEach(note -> notes.accept(note.line()));
    ResolvedConfig resolved = CorpusChecks.here(written);
    Optional<Path> known = LifeCycle.findStudy(resolved);
    if (known.isPresent()) {
      CopiedRun.ofThisUser().requireConsent(known.get(), resolved);
      try (FolderLock lock = FolderLock.take(known.get())) {
        return run(known.get(), resolved, prepare(resolved, known));
      }
    }
    Prepared prepared = prepare(resolved, known); // a mistake must leave no folder
    Path study = LifeCycle.createStudy(resolved);
    try (FolderLock lock = FolderLock.take(study)) {
      return run(study, resolved, prepared);
    }
  }

  /**
   * A command that has passed its checks.
   *
   * @param start the folder that has the user's files
   * @param code the fingerprints of the user's own strategies
   * @param trains whether the study ends by training its best cell
   */
  private record Prepared(
      StudyPlan plan, Path start, Map<StudyRun.Method, String> code, boolean trains) {}

  private Prepared prepare(ResolvedConfig resolved, Optional<Path> known) throws Exception {
    SearchConfig settings = resolved.settings();
    StudyPlan plan = StudyPlan.of(searches, config.sources(), resolved, known, notes);
    against.check(plan.record().lists());
    Path start =
        known.isPresent()
            ? new StartFolder(LifeCycle.stored(known.get()).settings()).ofResumed(known.get())
            : settings.evaluation().program().folders().start();
    if (known.isPresent()) {
      SearchConfig there = resolved.with("nas." + StartFolder.KEY, start.toString()).settings();
      RunInputs.requireSameOfAny(known.get(), there);
    }
    Map<StudyRun.Method, String> code = plan.requireStrategies(start, known);
    Workload workload = settings.problem().load();
    boolean trains = false;
    if (workload instanceof CorpusWorkload cells) {
      if (!noTraining || settings.study().retrainedCells() > 0) {
        TrainingChecks.require(settings.training(), settings.recipe().cells(), cells.text());
      }
      if (known.isPresent()) {
        plan.requireText(known.get(), settings, cells.text());
      }
      // A scratch search has trained its best cell already.
      trains = !noTraining && workload.supernet().isPresent();
    }
    SearchProgram.require(settings);
    FoundDevices.require(settings);
    return new Prepared(plan, start, code, trains);
  }

  private int run(Path study, ResolvedConfig resolved, Prepared prepared) throws Exception {
    StudyPlan plan = prepared.plan();
    Optional<StudyRecord> before = StudyRecord.read(study);
    StudyRecord record = plan.record().withAgainst(against.rows());
    for (Map.Entry<StudyRun.Method, String> own : prepared.code().entrySet()) {
      record =
          StrategyCode.checked(
              record, study, plan.searches().keySet(), own.getKey(), own.getValue(), notes);
    }
    try {
      record.write(study);
    } catch (IOException e) {
      throw LifeCycle.unwritable(study, e);
    }
    String again = continuing(study, unstoredOptions(study, resolved));
    Consumer<String> stopped =
        where -> err.printf("the study stopped at %s; to continue, run %s%n", where, again);
    int searched =
        new StudySearches(study, prepared.start(), plan, runner, out, err, notes).run(stopped);
    if (searched == ExitCode.CONFIGURATION.code() && before.isPresent()) {
      record.rejectedAfter(before.get(), study).write(study);
    }
    if (searched != ExitCode.OK.code() && searched != ExitCode.SEARCH_FAILED.code()) {
      return searched;
    }
    int reported =
        new StudyResults(study, record, resolved.settings().study(), runner, out, err)
            .write(prepared.trains(), stopped);
    return reported == ExitCode.OK.code() ? searched : reported;
  }

  /** Returns the options that apply only to this command. */
  private List<String> unstoredOptions(Path study, ResolvedConfig resolved)
      throws SearchFailedException, InvalidConfigException {
    ResolvedConfig stored = LifeCycle.stored(study);
    List<String> options = new ArrayList<>(noTraining ? List.of("--no-training") : List.of());
    SearchConfig.PROGRAM_CONDITIONS.stream()
        .filter(key -> !stored.agreesWith(resolved, key))
        .sorted()
        .forEach(key -> options.addAll(List.of("--set", key + "=" + resolved.assigned(key))));
    return options;
  }

  /** Formats the command that continues a study. */
  static String continuing(Path study, List<String> options) {
    Path folder = study.toAbsolutePath().normalize();
    Path runs = folder.resolveSibling("");
    List<String> words =
        new ArrayList<>(List.of("study", "--run-id", String.valueOf(folder.getFileName())));
    if (!runs.equals(GivenRun.RUNS.toAbsolutePath())) {
      words.addAll(List.of("--out", runs.toString()));
    }
    words.addAll(options);
    return SuggestedCommand.of(words.toArray(String[]::new));
  }
}
