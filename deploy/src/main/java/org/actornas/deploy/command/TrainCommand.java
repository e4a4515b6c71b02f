package org.actornas.deploy.command;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TrainingJson;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.json.JsonText;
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
import org.actornas.search.lifecycle.RunInputs;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.migration.StoredSubnet;
import org.actornas.search.migration.StoredTraining;
import org.actornas.search.problem.SentText;
import org.actornas.search.problem.StartFolder;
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
      "To continue a training that was stopped, name its run to nas resume, or repeat the same --run-id."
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
    wanted.notes().forEach(this::note);
    if (isSupernet) {
      SearchConfig.Run named = wanted.settings().run();
      Path stored = run == null ? named.directory().resolve(named.id()) : run;
      if (Files.isRegularFile(RunFile.CONFIG.in(stored))) {
        CopiedRun.ofThisUser().requireConsent(stored, wanted);
      }
      return trainSupernet(
          Optional.ofNullable(run), run == null ? StartFolder.record(sources).resolve() : wanted);
    }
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
    return wanted.isGiven(DIRECTORY) ? named : named.with(DIRECTORY, folderOf(run).toString());
  }

  /** The folder that contains a run, as the user has written it if that is possible. */
  private static Path folderOf(Path run) {
    Path written = run.normalize();
    return written.getParent() == null || written.endsWith("..")
        ? written.toAbsolutePath().normalize().resolveSibling("")
        : written.resolveSibling("");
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

  /** Trains the architecture of a run that has no model. */
  private int giveModel(Path run, ResolvedConfig wanted, ArchitectureJson model) throws Exception {
    lookup(wanted).require(model.architecture());
    TrainingRun.warnIfUnfinished(run, err::println);
    if (wanted.source(ID).startsWith("--") && !run.endsWith(wanted.settings().run().id())) {
      note(
          Diagnostic.note(
              "option-ignored",
              "--run-id has no effect, because %s has no model yet and gets this one"
                  .formatted(run)));
    }
    Path inner = RunFile.TRAINING.in(run);
    return copyingModel(
        run,
        () -> {
          if (GivenRun.isRun(inner)) {
            return RunDirectory.isComplete(inner) ? show(inner) : resume(inner);
          }
          NewTraining next = NewTraining.of(run, at(inner, wanted), model);
          requireText(run, next.corpus(), wanted);
          return start(next.fromStateOf(run, wanted.settings()));
        });
  }

  /** Runs a training in the folder training/ of a run, and then gives that run the model. */
  private int copyingModel(Path run, Callable<Integer> training) throws Exception {
    awaitLock(run);
    try (FolderLock _ = FolderLock.take(run)) {
      int code = training.call();
      if (hasModel(RunFile.TRAINING.in(run))) {
        TrainingRun.copyModel(RunFile.TRAINING.in(run), run);
        log("the model is in " + RunFile.BEST.in(run));
      } else {
        log(
            "to continue, so that %s gets the model: %s"
                .formatted(run, SuggestedCommand.of("train", run.toString())));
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
    SearchConfig settings = run.config().settings();
    boolean isSupernet = settings.text().isEmpty();
    if (!json) {
      RecipeLines.ofSearch(settings).forEach(this::log);
    }
    // the result of a search would call the weights of a supernet pretrained
    boolean hasOwnResult = json ? !newRun.reportsAsSearch() : isSupernet;
    PrintStream result =
        hasOwnResult
            ? new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)
            : out;
    var lines =
        new TrainingJson(
            out,
            tokenTime,
            Optional.of(settings.problem().objectives().main()).filter(any -> isSupernet));
    boolean printsLines = json && hasOwnResult && !output.isQuiet();
    int code =
        new RunCommand(runner, result, err)
            .runCreated(run, json, output, printsLines ? List.of(lines) : List.of());
    Path folder = run.directory().path();
    if (code != ExitCode.OK.code()) {
      if (hasOwnResult) {
        log("stopped; %s continues".formatted(SuggestedCommand.of("resume", folder.toString())));
      }
      return code;
    }
    return hasOwnResult || !hasModel(folder) ? show(folder) : code;
  }

  private int show(Path run) throws CommandException {
    if (!hasModel(run)) {
      throw new CommandException(
          ExitCode.SEARCH_FAILED,
          "the training in %s has diverged, and so has no model. Remove it with nas rm, and lower the learning rate"
              .formatted(run));
    }
    if (!json) {
      TrainingRun.lines(run, TerminalProbe.ofThisProcess()).forEach(out::println);
    } else if (SupernetTraining.hasRun(run)) {
      out.println(JsonText.write(SupernetTraining.result(run).orElseThrow()));
    } else {
      out.println(TrainingJson.summary(TrainingRun.summary(run).orElseThrow().result(), tokenTime));
    }
    out.flush();
    return ExitCode.OK.code();
  }

  private int trainSupernet(Optional<Path> run, ResolvedConfig wanted) throws Exception {
    if (tokenTimes != null || newRun.submits()) {
      throw new CommandException(
          ExitCode.USAGE, "--token-times and --submit need a language model");
    }
    String given =
        isBest() ? SupernetTraining.architecture(run.orElseThrow()) : String.valueOf(architecture);
    Architecture choices = GivenArchitecture.choices(given, wanted.settings());
    ResolvedConfig here = wanted;
    if (run.isPresent()) {
      here =
          beside(run.get(), StartFolder.follow(run.get(), wanted.settings(), wanted, this::note));
    }
    ResolvedConfig next = SupernetTraining.of(run, here, choices);
    SearchConfig.Run named = next.settings().run();
    boolean staysInRun = here.settings().run().id().isEmpty() && !wanted.isGiven(DIRECTORY);
    if (run.isPresent() && staysInRun && SupernetTraining.isIn(run.get(), next)) {
      return finishSupernet(run.get(), next, config::resuming);
    }
    Path folder = named.directory().resolve(named.id());
    return SupernetTraining.isIn(folder, next)
        ? finishSupernet(folder, next, file -> new ConfigSources().resuming(file, Optional.empty()))
        : follow(LifeCycle.create(CorpusChecks.here(next), LifeCycle::load));
  }

  /** Goes on with a supernet's training that has begun in a folder. */
  private int finishSupernet(Path run, ResolvedConfig next, Function<Path, ConfigSources> changes)
      throws Exception {
    if (hasModel(run)) {
      note(
          Diagnostic.note(
              "already-trained",
              "the architecture is already trained, so this command only shows the result. To train it again, pass other --minibatches, or another --seed or --run-id."));
      return show(run);
    }
    if (!Run.isTraining(run)) {
      return follow(
          LifeCycle.amend(RunDirectory.existing(run), changes, this::note, LifeCycle::load));
    }
    RunInputs.requireSame(run, next.settings());
    Path inner = RunFile.TRAINING.in(run);
    return copyingModel(
        run,
        () -> {
          if (GivenRun.isRun(inner)) {
            return finishSupernet(inner, next, changes);
          }
          Optional<StoredSubnet> state =
              StoredSubnet.in(run, next.settings().finals().minibatches().orElseThrow());
          ResolvedConfig planned = at(inner, next);
          for (var key : state.map(one -> one.keys(next.merged())).orElse(Map.of()).entrySet()) {
            planned = planned.with(key.getKey(), key.getValue());
          }
          LocalRun created = LifeCycle.create(CorpusChecks.here(planned), LifeCycle::load);
          if (state.isPresent()) {
            state.get().write(inner);
          }
          return follow(created);
        });
  }

  private void note(Diagnostic note) {
    err.println(note.line());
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
