package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.terminal.Countdown;
import org.actornas.recurrent.CorpusWorkload;
import org.actornas.recurrent.training.TrainingChecks;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.evidence.EvidenceReader;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.problem.StartFolder;
import org.actornas.text.corpus.Corpus;
import org.actornas.worker.engine.Workload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    description = {
      "Run the paper's experiment: search with each strategy and seed, train cells of each search"
          + " from scratch, and write one report. Without shared weights, nothing"
          + " is trained.",
      "By default, it compares random, enas and enas-memory with the seed of the configuration,"
          + " and for your own program also predictor.",
      "With --run-id it continues an earlier study of that name."
    })
final class StudyCommand implements Callable<Integer> {
  private final SearchRunner runner;
  private final PrintStream out;
  private final PrintStream err;

  /** The options that pass this command's limits of the program on to the searches. */
  private final List<String> conditions = new ArrayList<>();

  /** The folder that has the files of the program. */
  private Path start = Path.of("");

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Mixin private StudyOptions searches = new StudyOptions();

  @Option(
      names = "--no-training",
      description = "Do not train the study's best cell at the end; nas train can do it later.")
  private boolean noTraining;

  StudyCommand(SearchRunner runner, PrintStream out, PrintStream err) {
    this.runner = runner;
    this.out = out;
    this.err = err;
  }

  @Override
  public Integer call() throws Exception {
    ResolvedConfig written = StartFolder.record(sources()).resolve();
    written.notes().forEach(err::println);
    RecipeLines.ofSearch(written.settings()).forEach(err::println);
    SettingNotes.ofEvaluation(written).forEach(note -> err.println(note.text()));
    SettingNotes.ofDevices(written).forEach(note -> err.println(note.text()));
    ResolvedConfig resolved = CorpusChecks.here(written);
    List<StrategyName> usual =
        new ArrayList<>(List.of(StrategyName.RANDOM, StrategyName.ENAS, StrategyName.ENAS_MEMORY));
    // a stored study has recorded its own default, and gets no further searches
    if (resolved.settings().hasCommand()
        && resolved.settings().run().strategy() == StrategyName.PREDICTOR) {
      usual.add(1, StrategyName.PREDICTOR);
    }
    List<StudyRun> plan =
        searches.plan(usual.stream().map(StudyRun.Method::new).toList(), resolved.settings());
    for (SearchConfig variant : searches.resolveVariants(plan, this::sources, err::println)) {
      OwnStrategy.require(variant);
    }
    Workload workload = resolved.settings().problem().load();
    Optional<Corpus> corpus =
        workload instanceof CorpusWorkload cells ? Optional.of(cells.text()) : Optional.empty();
    if (corpus.isPresent() && (!noTraining || resolved.settings().study().retrainedCells() > 0)) {
      TrainingChecks.require(
          resolved.settings().training(), resolved.settings().recipe().cells(), corpus.get());
    }
    // A scratch search has trained its best cell already.
    noTraining |= corpus.isEmpty() || workload.supernet().isEmpty();
    SearchProgram.require(resolved.settings());
    FoundDevices.require(resolved.settings());
    Path study = LifeCycle.createOrFindStudy(resolved);
    for (String key : SearchConfig.PROGRAM_CONDITIONS) {
      if (!resolved.source(key).startsWith(study.toString())) {
        conditions.add("--set=%s=%s".formatted(key, resolved.merged().getString(key)));
      }
    }
    try (FolderLock lock = FolderLock.take(study)) {
      // the study keeps its original configuration, even if this command has a different --seed
      SearchConfig settings = LifeCycle.stored(study).settings();
      start = new StartFolder(settings).ofResumed(study);
      return study(plan, study, settings, corpus);
    }
  }

  private ConfigSources sources() {
    return config.sources().forStudy().continuingNamedRun();
  }

  private int study(List<StudyRun> plan, Path study, SearchConfig settings, Optional<Corpus> corpus)
      throws CommandException, SearchFailedException, IOException, InterruptedException {
    List<StudyRun> complete = new ArrayList<>();
    int open = 0;
    for (StudyRun run : plan) {
      open += RunDirectory.isComplete(study.resolve(run.id())) ? 0 : 1;
    }
    Countdown countdown = new Countdown(0, open, System::nanoTime);
    int searched = 0;
    for (int i = 0; i < plan.size(); i++) {
      StudyRun run = plan.get(i);
      out.printf(
          Locale.ROOT,
          "%n%d/%d  %s%s%n%n",
          i + 1,
          plan.size(),
          study.resolve(run.id()),
          searched > 0 ? "  searches eta " + countdown.left(searched) : "");
      out.flush();
      searched += RunDirectory.isComplete(study.resolve(run.id())) ? 0 : 1;
      int code = search(run, study, settings.study(), corpus);
      if (code == ExitCode.OK.code()) {
        complete.add(run);
      } else if (code == ExitCode.SEARCH_FAILED.code()) {
        err.println(run.id() + " failed; the study continues without it");
      } else {
        if (code == ExitCode.UNREADABLE_RUN.code()) {
          err.println("to start that search again, move or remove " + study.resolve(run.id()));
        }
        return stopped(code, study, run.id());
      }
    }
    int end = complete.size() == plan.size() ? ExitCode.OK.code() : ExitCode.SEARCH_FAILED.code();
    if (complete.isEmpty()) {
      return stopped(end, study, "its searches");
    }
    List<List<StudyRun>> groups = comparable(complete, study);
    for (int i = 0; i < groups.size(); i++) {
      int trained = noTraining ? 0 : trainBest(groups.get(i), study);
      if (trained != ExitCode.OK.code()) {
        return stopped(trained, study, "the training of the best cell");
      }
      Path folder = groups.size() == 1 ? study : study.resolve("report-" + (i + 1));
      int reported = report(groups.get(i), study, folder, settings.study().permutations());
      if (reported != ExitCode.OK.code()) {
        return reported;
      }
    }
    return end;
  }

  /** Variants with another search space or another vocabulary cannot share a report. */
  private List<List<StudyRun>> comparable(List<StudyRun> runs, Path study) throws CommandException {
    if (runs.stream().allMatch(run -> run.variant().isEmpty())) {
      return List.of(runs);
    }
    Map<Map<String, String>, List<StudyRun>> groups = new LinkedHashMap<>();
    for (StudyRun run : runs) {
      Map<String, String> shared = read(study.resolve(run.id())).search().provenance().conditions();
      groups.computeIfAbsent(shared, any -> new ArrayList<>()).add(run);
    }
    if (groups.size() > 1) {
      err.printf(
          "the variants differ in their search space, objectives or data, so the study has %s reports%n",
          groups.size());
    }
    return List.copyOf(groups.values());
  }

  private int report(List<StudyRun> runs, Path study, Path folder, int permutations) {
    List<String> arguments = new ArrayList<>(List.of("report", "--out", folder.toString()));
    arguments.addAll(List.of("--permutations", Integer.toString(permutations)));
    runs.forEach(run -> arguments.add(study.resolve(run.id()).toString()));
    return nas(arguments.toArray(String[]::new));
  }

  private int nas(String... arguments) {
    return Nas.execute(runner, out, err, arguments);
  }

  private int stopped(int code, Path study, String where) {
    err.println(
        "the study stopped at %s; to continue, repeat the same command with --run-id %s"
            .formatted(where, study.getFileName()));
    return code;
  }

  /** Starts or resumes a search, unless it is complete. */
  private int search(StudyRun run, Path study, SearchConfig.Study settings, Optional<Corpus> corpus)
      throws SearchFailedException, IOException {
    Path directory = study.resolve(run.id());
    if (RunDirectory.isComplete(directory)) {
      if (corpus.isPresent()
          && run.variant().keySet().stream().noneMatch(key -> key.startsWith("corpus."))) {
        CorpusChecks.requireSame(
            directory, corpus.get(), "Put the old text back, or choose another --run-id.");
      }
      out.println("already complete");
      return 0;
    }
    List<String> arguments = new ArrayList<>(List.of("run", RunCommand.IN_STUDY));
    arguments.addAll(conditions);
    if (RunFile.hasCheckpoints(directory)) {
      arguments.addAll(List.of("--resume", directory.toString()));
      return nas(arguments.toArray(String[]::new));
    }
    if (Files.exists(directory)) {
      err.println(run.id() + " ended before its first checkpoint, so it starts again");
    }
    setAside(directory);
    arguments.add("--set=%s=%s".formatted(StartFolder.KEY, start));
    arguments.add("--config=" + RunFile.CONFIG.in(study));
    arguments.add("--out=" + study);
    arguments.add("--run-id=" + run.id());
    run.settings(settings).forEach((key, value) -> arguments.add("--set=" + key + "=" + value));
    return nas(arguments.toArray(String[]::new));
  }

  /**
   * Renames the folder of a search that stopped before its first checkpoint, so that the search can
   * start again.
   */
  private static void setAside(Path directory) throws IOException {
    if (Files.exists(directory)) {
      int number = 1;
      while (Files.exists(directory.resolveSibling(directory.getFileName() + ".cut-" + number))) {
        number++;
      }
      Files.move(directory, directory.resolveSibling(directory.getFileName() + ".cut-" + number));
    }
  }

  private RunEvidence read(Path directory) throws CommandException {
    try {
      return new EvidenceReader(err::println).results(Runs.at(directory));
    } catch (UnreadableRunException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    }
  }

  /** Trains the best cell of all runs with {@code nas train}. */
  private int trainBest(List<StudyRun> runs, Path study) throws CommandException {
    Map<Path, RunEvidence> evidence = new LinkedHashMap<>();
    for (StudyRun run : runs) {
      evidence.put(study.resolve(run.id()), read(study.resolve(run.id())));
    }
    Map.Entry<Path, RunEvidence> best =
        Collections.min(evidence.entrySet(), Map.Entry.comparingByValue(RunEvidence.BEST_FIRST));
    Path run = best.getKey();
    if (best.getValue().bestCandidate().isEmpty()
        || Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      return 0;
    }
    out.printf(Locale.ROOT, "%nthe best cell, from scratch: %s%n%n", run);
    return nas("train", "--run", run.toString());
  }
}
