package org.actornas.deploy.command;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TrainingJson;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.status.Remedy;
import org.actornas.recurrent.ConfiguredCorpus;
import org.actornas.recurrent.form.ArchitectureJson;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.LocalRun;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.local.LocalTraining;
import org.actornas.search.logging.LogOrigin;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.migration.StoredTraining;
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
      "Each training is a new run with all workers, and replaces no model.",
      "With RUN, a language model goes on from its weights, with the same text or another one.",
      "To continue a training that was stopped, repeat the command with RUN or the same --run-id."
    })
final class TrainCommand implements Callable<Integer> {
  private static final String BEST = "best";
  private static final String ID = "nas.run.id";
  private static final String DIRECTORY = "nas.run.directory";
  private static final Duration LOCK_CHECK = Duration.ofSeconds(1);

  private final SearchRunner runner;
  private final PrintStream out;
  private final PrintStream err;

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description =
          "Name or folder of a run. Takes its configuration and chosen model. A run without a"
              + " trained language model gets this one in its folder best/.")
  private @Nullable GivenRun argument;

  @Option(names = "--run", paramLabel = "RUN", description = "The same as the argument RUN.")
  private @Nullable GivenRun option;

  @Option(
      names = "--architecture",
      paramLabel = "MODEL",
      description =
          "best (the chosen model of RUN, the default), a file, or text: a model such as '0 0 1 + copying 1600', or JSON choices.")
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

  /** {@code nas resume} only finishes a training, and begins no further one. */
  @Option(names = "--resume", hidden = true)
  private boolean resumes;

  /** The microseconds per token of the model; null unless they are asked for. */
  private @Nullable Double tokenTime;

  TrainCommand(SearchRunner runner, PrintStream out, PrintStream err) {
    this.runner = runner;
    this.out = out;
    this.err = err;
  }

  @Override
  public Integer call() throws Exception {
    if (tokenTimes != null && (!json || isBest())) {
      throw new CommandException(
          ExitCode.USAGE, "--token-times needs --json, and --architecture with a file or text");
    }
    Path run = run();
    if (run != null) {
      TrainingRun.requireSettings(run);
      newRun.requireCopy(run);
    }
    if (newRun.submits() && (run == null || !isBest() || !hasModel(run))) {
      throw new CommandException(
          ExitCode.USAGE,
          "--submit goes on from a trained model, so name a run that has one, and give no --architecture");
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
        run == null
            ? sources.resolve()
            : SentText.orOfRun((newRun.submits() ? sources.forCluster() : sources).resolve(), run);
    String given = String.valueOf(isBest() ? run : architecture);
    boolean isSupernet = SupernetTraining.appliesTo(wanted.settings(), given);
    config.requireUnit(isSupernet);
    if (isSupernet && newRun.submits()) {
      throw new CommandException(ExitCode.USAGE, "--submit needs a run of a language model");
    }
    if (isSupernet) {
      SearchConfig.Run named = wanted.settings().run();
      Path stored = run == null ? named.directory().resolve(named.id()) : run;
      if (Files.isRegularFile(RunFile.CONFIG.in(stored))) {
        CopiedRun.ofThisUser().requireConsent(stored, wanted);
      }
      return trainSupernet(
          run, run == null ? StartFolder.record(sources).resolve() : wanted, given);
    }
    wanted.notes().forEach(note -> err.println(note.line()));
    if (run == null) {
      return start(NewTraining.fromScratch(wanted, givenModel(wanted)));
    }
    ResolvedConfig beside = beside(run, wanted);
    return isBest()
        ? ofRun(run, beside)
        : start(NewTraining.fromScratch(beside, givenModel(beside)));
  }

  /** Places a new run in the folder that has an earlier one, unless the user names a place. */
  private static ResolvedConfig beside(Path run, ResolvedConfig wanted) {
    ResolvedConfig named = wanted.source(ID).startsWith("--") ? wanted : wanted.with(ID, "");
    return wanted.isGiven(DIRECTORY)
        ? named
        : named.with(DIRECTORY, run.toAbsolutePath().normalize().resolveSibling("").toString());
  }

  private static ResolvedConfig at(Path folder, ResolvedConfig wanted) {
    return wanted
        .with(DIRECTORY, folder.toAbsolutePath().normalize().resolveSibling("").toString())
        .with(ID, String.valueOf(folder.toAbsolutePath().normalize().getFileName()));
  }

  private static boolean hasModel(Path run) {
    return Files.exists(RunFile.TRAINING_RESULT.in(run));
  }

  /** Trains the chosen model of a run. */
  private int ofRun(Path run, ResolvedConfig wanted) throws Exception {
    if (RunModel.hasBase(run) && !RunDirectory.isComplete(run) && !Run.isTraining(run)) {
      return resume(run);
    }
    ArchitectureJson model = GivenArchitecture.best(run).or(wanted.settings().recipe().cells());
    if (!hasModel(run)) {
      return giveModel(run, wanted, model);
    }
    var _ = TrainingRun.summary(run); // a damaged result gets its own message
    boolean keepsText = !config.namesText() && !newRun.submits();
    if (keepsText && StoredTraining.isInterrupted(run)) {
      return start(NewTraining.of(run, wanted, model).fromStateOf(run, wanted.settings()));
    }
    if (resumes) {
      return repeat(run);
    }
    if (keepsText
        && !wanted
            .settings()
            .training()
            .sizing()
            .equals(GivenRun.settings(run).training().sizing())) {
      log("the model gets other sizes than in %s, so it trains from scratch".formatted(run));
      lookup(wanted).require(model.architecture());
      return start(NewTraining.fromScratch(wanted, model));
    }
    CorpusChecks.requireFiles(wanted);
    if (!config.namesText()) {
      ConfiguredCorpus text = wanted.settings().corpus();
      requireText(run, text.load(Optional.of(FineTuning.modelOf(run).lexicon())), wanted);
    }
    FineTuning next = FineTuning.of(run, wanted.absolute(), model, lookup(wanted));

    log(
        "the model of %s goes on from its weights with %s, and %1$s stays as it is"
            .formatted(run, next.corpus().name()));
    noteLostLookup(model, next.cell());
    if (next.repeatsFiles()) {
      err.println(Diagnostic.warning("text-seen", TrainingSummary.REPEATS_FILES).line());
    }
    return start(NewTraining.further(run, next));
  }

  /** Trains in a run inside one that has no model, and then copies the model. */
  private int giveModel(Path run, ResolvedConfig wanted, ArchitectureJson model) throws Exception {
    lookup(wanted).require(model.architecture());
    TrainingRun.warnIfUnfinished(run, err::println);
    Path inner = RunFile.TRAINING.in(run);
    awaitLock(run);
    try (FolderLock lock = FolderLock.take(run)) {
      int code;
      if (GivenRun.isRun(inner)) {
        code = RunDirectory.isComplete(inner) ? show(inner) : resume(inner);
      } else {
        NewTraining next = NewTraining.of(run, at(inner, wanted), model);
        requireText(run, next.corpus(), wanted);
        code = start(next.fromStateOf(run, wanted.settings()));
      }
      if (hasModel(inner)) {
        TrainingRun.copyModel(inner, run);
        log("the model is in " + RunFile.BEST.in(run));
      }
      return code;
    }
  }

  private static void requireText(Path run, Corpus corpus, ResolvedConfig wanted)
      throws SearchFailedException {
    ConfiguredCorpus text = wanted.settings().corpus();
    String option = text.reading().isRaw() ? "--text" : "--data";
    CorpusChecks.requireSame(
        run,
        corpus,
        hasModel(run)
            ? "To go on from the model's weights with this text: "
                + SuggestedCommand.of("train", run.toString(), option, text.path())
            : "The run has no trained model yet. To train its architecture on this text: "
                + SuggestedCommand.of(
                    "train", "--architecture", run.toString(), option, text.path()));
  }

  /** Creates a run, or goes on in the one in which the same command has begun. */
  private int start(NewTraining next) throws Exception {
    if (newRun.submits()) {
      next.requireFit();
      return newRun.submit(next.config(), out, err);
    }
    next.stored()
        .ifPresent(
            saved -> log("the training continues in epoch " + saved.state().progress().epoch()));
    tokenTime = tokenTimes == null ? null : next.tokenTime(tokenTimes);
    Path earlier = next.existing().orElse(null);
    if (earlier == null || !next.isIn(earlier)) {
      return follow(next.create());
    }
    awaitLock(earlier);
    if (!hasModel(earlier) && Run.isTraining(earlier)) {
      return giveModel(earlier, stored(earlier), next.model());
    }
    return Run.isTraining(earlier) || RunDirectory.isComplete(earlier)
        ? repeat(earlier)
        : resume(earlier);
  }

  /** The settings of a run, with this command's options. */
  private ResolvedConfig stored(Path run) throws SearchFailedException, InvalidConfigException {
    return config.resuming(RunDirectory.config(run)).resolve();
  }

  private int resume(Path run) throws Exception {
    ResolvedConfig wanted = at(run, BaseKeys.ofOneModel(SentText.orOfRun(stored(run), run)));
    return follow(LifeCycle.createOrAmend(CorpusChecks.here(wanted), LifeCycle::load));
  }

  /** Shows a finished training. If it gets more epochs, a new run trains these. */
  private int repeat(Path run) throws Exception {
    ResolvedConfig wanted = stored(run);
    int more =
        wanted.settings().training().limits().maxEpochs()
            - GivenRun.settings(run).training().limits().maxEpochs();
    if (more > 0 && hasModel(run)) {
      resumes = false;
      return ofRun(run, beside(run, wanted).with(ID, "").with("nas.from-scratch.epochs", more));
    }
    err.println(
        Diagnostic.note(
                "already-trained",
                "the model is already trained, so this command only shows the result. To train it further: "
                    + SuggestedCommand.of("train", run.toString()))
            .line());
    return show(run);
  }

  /** Runs a training to its end, or until the user stops it. */
  private int follow(LocalRun run) throws Exception {
    if (!json) {
      RecipeLines.ofSearch(run.config().settings()).forEach(this::log);
    }
    boolean hasOwnLines = json && !newRun.reportsAsSearch();

    int code =
        new RunCommand(
                runner, hasOwnLines ? new PrintStream(OutputStream.nullOutputStream()) : out, err)
            .runCreated(
                run,
                json,
                output,
                hasOwnLines && !output.isQuiet()
                    ? List.of(new TrainingJson(out, tokenTime))
                    : List.of());
    Path folder = run.directory().path();
    return code == ExitCode.OK.code() && (hasOwnLines || !hasModel(folder)) ? show(folder) : code;
  }

  private int show(Path run) throws CommandException {
    TrainingSummary summary =
        TrainingRun.summary(run)
            .orElseThrow(
                () ->
                    new CommandException(
                        ExitCode.SEARCH_FAILED,
                        "the training in %s has ended without a model. Remove it with nas rm. %s"
                            .formatted(run, Remedy.DIVERGED_TRAINING.sentence())));
    if (json) {
      out.println(TrainingJson.summary(summary.result(), tokenTime));
    } else {
      summary.lines(TerminalProbe.ofThisProcess()).forEach(out::println);
    }
    out.flush();
    return ExitCode.OK.code();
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
    awaitLock(folder);
    try (FolderLock lock = FolderLock.take(folder);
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
                err::println)) {
      logging.observe(output.diagnostics(settings.log(), showsLog, err::println));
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
   * With {@code --json}, waits for the lock of a folder to become free. A search passes {@code
   * --json} when it runs this command. The wait is needed because a lost worker's process may still
   * be training the same cell.
   */
  private void awaitLock(Path folder) throws InterruptedException {
    while (json && LockFile.isLocked(folder)) {
      Thread.sleep(LOCK_CHECK.toMillis());
    }
  }

  private void log(String line) {
    if (!output.isQuiet()) {
      err.println(line);
    }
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
}
