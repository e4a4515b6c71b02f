package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TrainingJson;
import org.actornas.deploy.terminal.TrainingScreen;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.recurrent.ConfiguredCorpus;
import org.actornas.recurrent.RecurrentProblem;
import org.actornas.recurrent.export.BaseModel;
import org.actornas.recurrent.export.TrainingResult;
import org.actornas.recurrent.form.ArchitectureJson;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.speed.TokenTimesFile;
import org.actornas.recurrent.training.TrainedCell;
import org.actornas.recurrent.training.TrainingChecks;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.local.CellTraining;
import org.actornas.search.local.LocalTraining;
import org.actornas.search.local.TrainingPlan;
import org.actornas.search.logging.LogOrigin;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.SentText;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Style;
import org.actornas.text.corpus.Corpus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Train the model of a run further, or an architecture from scratch. Then test and export it.",
      "With RUN, a language model goes on from its weights. More --epochs extend a finished training.",
      "With RUN and another --text or --data, the model goes on from its weights, in a new folder.",
      "With --new-run or --submit, it does so on all workers, with any text.",
      "To continue a training that was stopped, repeat the command with RUN or the same --run-id."
    })
final class TrainCommand implements Callable<Integer> {
  private static final String BEST = "best";
  private static final Duration LOCK_CHECK = Duration.ofSeconds(1);

  private final SearchRunner runner;
  private final PrintStream out;
  private final PrintStream err;

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description =
          "Name or folder of a run. Takes its configuration and chosen model, and writes to its"
              + " folder best/. A supernet is trained in a new folder beside it.")
  private @Nullable GivenRun argument;

  @Option(names = "--run", paramLabel = "RUN", description = "The same as the argument RUN.")
  private @Nullable GivenRun option;

  @Option(
      names = "--architecture",
      paramLabel = "MODEL",
      description =
          "best (the chosen model of RUN, the default), a file, or text: a model such as '0 0 1 + copying 1600', or JSON choices. A"
              + " file or text is trained in a folder of its own.")
  private @Nullable String architecture;

  @Mixin private TrainingOptions config = new TrainingOptions();

  @Mixin private NewRunOptions newRun = new NewRunOptions();

  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--json",
      description =
          "Print a JSON object after each epoch and at the end, as a program of a search.")
  private boolean json;

  @Option(
      names = "--token-times",
      paramLabel = "FOLDER",
      description =
          "With --json and --architecture, also print microseconds_per_token, from the measurement in this folder of runs. Measures first if there is none.")
  private @Nullable Path tokenTimes;

  @Option(
      names = "--workers",
      paramLabel = "N",
      description = "With --new-run, the number of workers. Default: auto.")
  private @Nullable String workers;

  /** An option of {@code nas run}, accepted so that existing scripts keep working. */
  @Option(names = "--strategy", hidden = true)
  private @Nullable String strategy;

  /** With {@code nas resume}, a text is always that of the run at a new place. */
  @Option(names = "--same-text", hidden = true)
  private boolean hasSameText;

  private final TerminalProbe probe = TerminalProbe.ofThisProcess();

  /** This field is volatile, because other threads write log lines to the screen. */
  private volatile @Nullable TrainingScreen screen;

  TrainCommand(SearchRunner runner, PrintStream out, PrintStream err) {
    this.runner = runner;
    this.out = out;
    this.err = err;
  }

  /** An architecture to train and its output folder. */
  private record Assignment(
      Path directory,
      ArchitectureJson cell,
      SearchConfig config,
      Corpus corpus,
      Optional<BaseModel> base) {}

  @Override
  public Integer call() throws Exception {
    if (workers != null && !newRun.areGiven()) {
      err.println(
          Diagnostic.note(
                  "option-ignored",
                  "--workers has no effect, because nas train uses one worker. With --new-run, the model of a run trains further with several")
              .line());
    }
    if (strategy != null) {
      err.println(
          Diagnostic.note(
                  "option-ignored", "--strategy has no effect, because nas train does not search")
              .line());
    }
    if (tokenTimes != null && (!json || isBest())) {
      throw new CommandException(
          ExitCode.USAGE, "--token-times needs --json, and --architecture with a file or text");
    }
    Path run = run();
    if (run != null) {
      TrainingRun.requireSettings(run);
      newRun.requireCopy(run);
    }
    if (newRun.areGiven()) {
      return inNewRun(run);
    }
    if (isBest() && run == null) {
      throw new CommandException(
          ExitCode.USAGE,
          "nas train needs an architecture: name a run to train its chosen model, or use"
              + " --architecture");
    }
    ConfigSources sources =
        run == null
            ? config.sources().continuingNamedRun()
            : config.sourcesOver(RunDirectory.config(run));
    ResolvedConfig wanted =
        run == null ? sources.resolve() : SentText.orOfRun(sources.resolve(), run);
    String given = String.valueOf(isBest() ? run : architecture);
    boolean isSupernet = SupernetTraining.appliesTo(wanted.settings(), given);
    config.requireUnit(isSupernet);
    if (isSupernet) {
      SearchConfig.Run named = wanted.settings().run();
      Path stored = run == null ? named.directory().resolve(named.id()) : run;
      if (Files.isRegularFile(RunFile.CONFIG.in(stored))) {
        CopiedRun.ofThisUser().requireConsent(stored, wanted);
      }
      return trainSupernet(
          run, run == null ? StartFolder.record(sources).resolve() : wanted, given);
    }
    if (isBest() && run != null) {
      TrainingRun.warnIfUnfinished(run, err::println);
    }
    Assignment assignment;
    if (isBest()
        && run != null
        && config.namesText()
        && !hasSameText
        && (namesOtherFolder(run, wanted) || FineTuning.isWanted(run, wanted.settings()))) {
      assignment = fineTuning(run, here(wanted));
    } else if (isBest() && run != null && showsEarlierResult(run, wanted)) {
      return ExitCode.OK.code();
    } else {
      assignment = assignment(run, here(isBest() ? wanted : BaseKeys.without(wanted)));
    }
    return inFolder(
        assignment.directory(),
        assignment.config(),
        interruption -> {
          ConfiguredCorpus.log(assignment.corpus());
          train(assignment, () -> interruption.cause().isPresent());
        });
  }

  /** Whether --run-id asks for a new folder in which a trained model goes on. */
  private static boolean namesOtherFolder(Path run, ResolvedConfig wanted) {
    return wanted.source("nas.run.id").startsWith("--")
        && !run.toAbsolutePath().normalize().endsWith(wanted.settings().run().id())
        && Files.exists(RunFile.TRAINING_RESULT.in(run));
  }

  /** Trains the model of a run on as the winner of a search is trained. */
  private int inNewRun(@Nullable Path run) throws Exception {
    if (run == null || !isBest()) {
      throw new CommandException(
          ExitCode.USAGE,
          "--new-run and --submit go on from a trained model, so name its run, and give no --architecture");
    }
    ConfigSources sources = config.sourcesOver(RunDirectory.config(run));
    SourceOptions.set(sources, "--workers", "workers.count", workers);
    ResolvedConfig wanted =
        SentText.orOfRun((newRun.submits() ? sources.forCluster() : sources).resolve(), run);
    TrainingRun.requireModel(run, wanted.settings());
    config.requireUnit(false);
    wanted.notes().forEach(note -> err.println(note.line()));
    CorpusChecks.requireFiles(wanted);
    FineTuning next = nextOf(run, wanted.absolute());
    TrainingChecks.require(
        next.config().settings().training(), cellsOf(next.cell()), next.corpus());

    if (next.repeatsFiles()) {
      err.println(Diagnostic.warning("text-seen", TrainingSummary.REPEATS_FILES).line());
    }
    ResolvedConfig further = BaseKeys.with(next.config(), RunFile.BEST.in(run), next.cell());
    return newRun.submits()
        ? newRun.submit(further, out, err)
        : new RunCommand(runner, out, err)
            .runCreated(NewRunOptions.create(further, next), json, output);
  }

  private int trainSupernet(@Nullable Path run, ResolvedConfig wanted, String given)
      throws Exception {
    if (tokenTimes != null) {
      throw new CommandException(ExitCode.USAGE, "--token-times needs a language model");
    }
    wanted.notes().forEach(note -> err.println(note.line()));
    Architecture choices = GivenArchitecture.choices(given, wanted.settings());
    LocalTraining training;
    try {
      training =
          LocalTraining.open(
              Optional.ofNullable(run), wanted, choices, note -> err.println(note.line()));
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, FailureText.of(e), e);
    }
    return inFolder(
        training.folder(),
        training.config(),
        interruption ->
            new SupernetTraining(out, err, json, output.isQuiet()).train(training, interruption));
  }

  private interface Stoppable {
    void run(Interruption interruption) throws Exception;
  }

  /** Runs a training with the lock and the log of its folder, and returns the exit code. */
  private int inFolder(Path folder, SearchConfig settings, Stoppable training) throws Exception {
    boolean showsLog = json || output.isVerbose(settings.log());
    String id = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
    try (FolderLock lock = lock(folder);
        Interruption interruption =
            Interruption.listen(
                () -> err.println("stopping ... (nas train RUN continues the training)"));
        RunLogging logging =
            RunLogging.open(
                output.log(settings.log(), showsLog),
                folder,
                new LogOrigin("train", "local", id),
                Style.PLAIN,
                Set.of("training-epoch"),
                this::print)) {
      logging.observe(output.diagnostics(settings.log(), showsLog, this::print));
      training.run(interruption);
      return interruption.exitCode();
    }
  }

  private @Nullable Path run() throws CommandException {
    if (argument != null && option != null) {
      throw new CommandException(
          ExitCode.USAGE,
          "nas train takes one run, but found %s and --run %s"
              .formatted(argument.text(), option.text()));
    }
    GivenRun given = argument == null ? option : argument;
    return given == null ? null : given.folder();
  }

  private boolean isBest() {
    return architecture == null || architecture.equals(BEST);
  }

  /**
   * Shows the result if the best cell of a run is already trained, and no more is asked for. This
   * needs no text and writes nothing.
   */
  private boolean showsEarlierResult(Path folder, ResolvedConfig wanted) throws CommandException {
    Optional<TrainingSummary> earlier = TrainingRun.summary(folder);
    if (earlier.isEmpty() || TrainingRun.goesOn(folder, earlier.get().result(), wanted)) {
      return false;
    }
    lookup(wanted).require(earlier.get().cell());
    err.println(
        Diagnostic.note(
                "already-trained",
                "the model is already trained, so this command only shows the result. To continue, pass a higher limit, such as --epochs. To start again in a new folder, add --architecture %s."
                    .formatted(RunFile.BEST_ARCHITECTURE.in(folder)))
            .line());
    print(earlier.get(), null);
    return true;
  }

  /**
   * Locks the folder. With {@code --json}, first waits for the lock to become free. A search passes
   * {@code --json} when it runs this command. The wait is needed because a lost worker's process
   * may still be training the same cell.
   */
  private FolderLock lock(Path folder) throws SearchFailedException, InterruptedException {
    while (json && LockFile.isLocked(folder)) {
      Thread.sleep(LOCK_CHECK.toMillis());
    }
    return FolderLock.take(folder);
  }

  private void log(String line) {
    if (!output.isQuiet()) {
      print(line);
    }
  }

  private void print(String line) {
    TrainingScreen above = screen;
    if (!output.isQuiet() && above != null && probe.live()) {
      above.log(line);
    } else {
      err.println(line);
    }
  }

  /** Adapts a configuration to this machine, and describes it. */
  private ResolvedConfig here(ResolvedConfig wanted) throws CommandException {
    ResolvedConfig resolved = CorpusChecks.here(wanted.withTrainingPrecision());
    resolved.notes().forEach(note -> err.println(note.line()));
    if (!json) {
      RecipeLines.ofTraining(resolved.settings()).forEach(this::log);
    }
    SettingNotes.ofTraining(resolved).forEach(note -> err.println(note.line()));
    return resolved;
  }

  /**
   * Decides what to train and in which folder. Checks all preconditions before creating the folder.
   */
  private Assignment assignment(@Nullable Path run, ResolvedConfig resolved)
      throws CommandException, SearchFailedException {
    SearchConfig settings = resolved.settings();
    if (!isBest() || run == null) {
      ArchitectureJson cell = givenModel(resolved);
      return inOwnFolder(resolved, cell, settings.corpus().load(), Optional.empty());
    }
    ArchitectureJson cell = GivenArchitecture.best(run).or(settings.recipe().cells());
    lookup(resolved).require(cell.architecture());
    if (!Run.isTraining(run)) {
      noteOtherSize(run, resolved);
    }
    if (resolved.source("nas.run.id").startsWith("--")) {
      err.println(
          Diagnostic.note(
                  "option-ignored",
                  "--run-id has no effect without another text, so the training continues in %s. --new-run makes a new run"
                      .formatted(run))
              .line());
    }
    Optional<BaseModel> base = FineTuning.baseOf(run, settings);
    Corpus corpus = settings.corpus().load(base.map(BaseModel::lexicon));
    CorpusChecks.requireSame(run, corpus, FineTuning.advice(run, settings));
    requireFit(settings, cell, corpus);
    return new Assignment(run, cell, settings, corpus, base);
  }

  /** A model from a file has its lookup for another text, so it keeps it only on request. */
  private ArchitectureJson givenModel(ResolvedConfig resolved) throws CommandException {
    String given = String.valueOf(architecture);
    ArchitectureJson cell = GivenArchitecture.read(given).or(resolved.settings().recipe().cells());
    if (GivenArchitecture.isArchitecture(given)) {
      lookup(resolved).requireTyped(cell.architecture());
      return cell;
    }
    var kept =
        new ArchitectureJson(lookup(resolved).applyTo(cell.architecture(), false), cell.nodeForm());
    noteLostLookup(cell, kept);
    return kept;
  }

  private LookupSetting lookup(ResolvedConfig resolved) {
    return new LookupSetting(resolved, config.asksForLookup());
  }

  private void noteLostLookup(ArchitectureJson given, ArchitectureJson kept) {
    if (!kept.architecture().equals(given.architecture())) {
      log(
          "the new model is %s, and does not contain the text. --lookup keeps the lookup"
              .formatted(kept.architecture()));
    }
  }

  private Assignment fineTuning(Path run, ResolvedConfig resolved)
      throws CommandException, SearchFailedException {
    FineTuning next = nextOf(run, resolved);
    return inOwnFolder(next.config(), next.cell(), next.corpus(), Optional.of(next));
  }

  private FineTuning nextOf(Path run, ResolvedConfig resolved)
      throws CommandException, SearchFailedException {
    ArchitectureJson cell = GivenArchitecture.best(run).or(resolved.settings().recipe().cells());
    FineTuning next = FineTuning.of(run, resolved, cell, lookup(resolved));
    log(
        "the model of %s goes on from its weights with %s, and %1$s stays as it is"
            .formatted(run, next.corpus().name()));
    noteLostLookup(cell, next.cell());
    return next;
  }

  private static Cells cellsOf(ArchitectureJson cell) {
    return new Cells(cell.architecture().nodes(), cell.nodeForm(), cell.architecture().output());
  }

  private static void requireFit(SearchConfig settings, ArchitectureJson cell, Corpus corpus)
      throws SearchFailedException {
    TrainingChecks.require(settings.training(), cellsOf(cell), corpus);
    FoundDevices.require(settings);
  }

  /** Finds the folder in which the same command has begun this training, or creates one. */
  private Assignment inOwnFolder(
      ResolvedConfig resolved, ArchitectureJson cell, Corpus corpus, Optional<FineTuning> origin)
      throws CommandException, SearchFailedException {
    Optional<BaseModel> base = origin.map(FineTuning::base);
    SearchConfig settings = resolved.settings();
    requireFit(settings, cell, corpus);
    SearchConfig.Run named = settings.run();
    Path earlier = named.directory().resolve(named.id());
    if (!named.id().isEmpty()
        && isTrainingOf(cell, earlier)
        && FineTuning.baseOf(earlier, settings)
            .map(BaseModel::weights)
            .equals(base.map(BaseModel::weights))) {
      return new Assignment(earlier, cell, settings, corpus, base);
    }
    RunDirectory created = RunDirectory.create(resolved, "train");
    Assignment assignment = new Assignment(created.path(), cell, settings, corpus, base);
    write(assignment, origin);
    log("run " + created.id() + " in " + created.path());

    return assignment;
  }

  /**
   * Says so if a search's best cell gets another size than it had in the search. The configuration
   * of a stored run, or a file that replaces it, can have this effect unnoticed.
   */
  private void noteOtherSize(Path search, ResolvedConfig training) throws SearchFailedException {
    OptionalInt trained = training.settings().training().sizing().givenHidden();
    SearchConfig stored;
    try {
      stored = LifeCycle.stored(search).settings();
    } catch (InvalidConfigException e) {
      return; // the options repair or replace the stored configuration
    }
    OptionalInt searched = stored.recipe().sharedSizes().sizing().givenHidden();
    if (stored.problem() instanceof RecurrentProblem
        && searched.isPresent()
        && trained.isPresent()
        && !searched.equals(trained)) {
      err.println(
          Diagnostic.note(
                  "size-differs",
                  "the search used %s.hidden-size = %d, but the training uses from-scratch.hidden-size = %d (%s)"
                      .formatted(
                          stored.recipe().sharedKeys(),
                          searched.getAsInt(),
                          trained.getAsInt(),
                          training.source("nas.from-scratch.hidden-size")))
              .line());
    }
  }

  /** Whether {@link #write} has written this cell to a folder. */
  private static boolean isTrainingOf(ArchitectureJson cell, Path run) throws CommandException {
    Path file = RunFile.BEST_ARCHITECTURE.in(run);
    try {
      return Files.exists(file) && Files.readString(file).equals(cell.text());
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN, file + " can't be read: " + FailureText.of(e), e);
    }
  }

  /** Writes what {@code nas train --run} needs to resume the training. The cell comes last. */
  private static void write(Assignment assignment, Optional<FineTuning> origin)
      throws CommandException {
    Path run = assignment.directory();
    try {
      if (origin.isPresent()) {
        origin.get().write(run);
      }
      assignment.corpus().files().write(run, FileChanges.unfenced());
      Files.createDirectories(RunFile.BEST.in(run));
      Files.writeString(RunFile.BEST_ARCHITECTURE.in(run), assignment.cell().text());
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION, run + " can't be written: " + FailureText.of(e), e);
    }
  }

  private void train(Assignment assignment, BooleanSupplier stopRequested) throws CommandException {
    SearchConfig config = assignment.config();
    TrainingPlan plan =
        new TrainingPlan(
            assignment.directory(),
            assignment.cell().architecture(),
            assignment.cell().nodeForm(),
            TrainingRun.settings(assignment.directory(), config),
            config.session(config.workers().device(0)),
            assignment.corpus(),
            config.trainingOf(assignment.corpus().hash()));
    TrainingScreen rows =
        new TrainingScreen(
            out,
            probe.style(),
            probe.live(),
            config.training().limits().maxEpochs(),
            System::nanoTime);
    config.training().limits().timeBudget().ifPresent(rows::endWithin);
    try {
      Double time = time(plan);
      Optional<Double> before =
          assignment
              .base()
              .filter(any -> !json)
              .map(base -> CellTraining.perplexity(plan, base.weights()));
      Optional<TrainedCell> trained;
      try {
        screen = rows;
        trained =
            new CellTraining(
                    plan,
                    assignment.base().map(base -> base.weightsFor(assignment.corpus().lexicon())),
                    listener(rows, time),
                    stopRequested)
                .run();
      } finally {
        rows.end();
      }
      if (trained.isPresent()) {
        print(
            new TrainingSummary(
                plan.cell(),
                TrainingResult.of(trained.get()),
                Optional.of(config.training().limits()),
                plan.directory(),
                TrainingRun.origin(plan.directory())),
            time);
        before.ifPresent(
            value ->
                TrainingSummary.afterFineTuning(value, plan.directory()).forEach(out::println));
      } else if (!json) {
        out.println(
            "stopped; %s continues, with the same options"
                .formatted(SuggestedCommand.of("train", plan.directory().toString())));
      }
    } catch (Identity.OtherTextException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "the training in %s cannot be resumed: %s.%s %s"
              .formatted(
                  assignment.directory(),
                  e.getMessage(),
                  CorpusChecks.changedFiles(assignment.directory(), assignment.corpus()),
                  FineTuning.advice(assignment.directory(), config)),
          e);
    } catch (UnfitFilesException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "the training in %s cannot be resumed: %s. To start it again, move %s elsewhere."
              .formatted(
                  assignment.directory(),
                  e.getMessage(),
                  RunFile.TRAINING_CHECKPOINTS.in(assignment.directory())),
          e);
    } catch (IOException | UncheckedIOException | IllegalStateException e) {
      throw new CommandException(
          ExitCode.SEARCH_FAILED, "the training failed: " + e.getMessage(), e);
    }
  }

  /** The microseconds per token of the cell; null unless they are asked for. */
  private @Nullable Double time(TrainingPlan plan) {
    Path runs = tokenTimes;
    if (runs == null) {
      return null;
    }
    Cells cells = new Cells(plan.cell().nodes(), plan.nodeForm(), plan.cell().output());
    return TokenTimesFile.load(
            runs, cells, plan.settings(), plan.corpus(), plan.session(), () -> {})
        .of(plan.cell());
  }

  private TrainingListener listener(TrainingScreen rows, @Nullable Double time) {
    if (output.isQuiet()) {
      return TrainingListener.NONE;
    }
    return json ? new TrainingJson(out, time) : rows;
  }

  private void print(TrainingSummary summary, @Nullable Double time) {
    if (json) {
      out.println(TrainingJson.summary(summary.result(), time));
    } else {
      out.println();
      summary.lines(probe).forEach(out::println);
    }
    out.flush();
  }
}
