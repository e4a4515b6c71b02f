package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.RecurrentProblem;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.speed.TokenTimesFile;
import org.actornas.languagemodel.training.TrainingCheckpoints;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.LocalRun;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.migration.StoredTraining;
import org.actornas.search.problem.FoundDevices;
import org.actornas.text.corpus.Corpus;

/**
 * A run that trains one language model, before it has a folder.
 *
 * @param origin the model at whose weights it begins; empty for random ones
 * @param stored the state of an interrupted training that it finishes
 */
record NewTraining(
    ResolvedConfig config,
    ArchitectureJson model,
    Corpus corpus,
    Optional<FineTuning> origin,
    Optional<StoredTraining> stored) {

  /** A training from random weights. */
  static NewTraining fromScratch(ResolvedConfig wanted, ArchitectureJson model)
      throws CommandException, SearchFailedException {
    CorpusChecks.requireFiles(wanted);
    ResolvedConfig config = BaseKeys.with(wanted, Optional.empty(), model);
    return new NewTraining(
        config, model, config.settings().corpus().load(), Optional.empty(), Optional.empty());
  }

  /** A training that goes on from the weights of a run's model. */
  static NewTraining further(Path run, FineTuning next) {
    return new NewTraining(
        BaseKeys.with(next.config(), Optional.of(RunFile.BEST.in(run)), next.cell()),
        next.cell(),
        next.corpus(),
        Optional.of(next),
        Optional.empty());
  }

  /** The training that a run has planned, or has begun and not finished. */
  static NewTraining of(Path run, ResolvedConfig wanted, ArchitectureJson model)
      throws CommandException, SearchFailedException {
    CorpusChecks.requireFiles(wanted);
    TrainingSettings chosen = TrainingRun.settings(run, wanted.settings());
    ResolvedConfig config =
        BaseKeys.with(
            chosen.equals(wanted.settings().training())
                ? wanted
                : FineTuning.withChoices(wanted, chosen),
            Optional.of(RunFile.BASE.in(run)).filter(any -> BaseModel.isIn(run)),
            model);
    Corpus corpus = config.settings().corpus().load();
    return new NewTraining(config, model, corpus, Optional.empty(), Optional.empty());
  }

  /** Begins at the state that a run has stored, if it has one. That state is of one worker. */
  NewTraining fromStateOf(Path run, SearchConfig settings) throws SearchFailedException {
    Optional<StoredTraining> state = StoredTraining.read(run, identity(settings));
    return state.isEmpty()
        ? this
        : new NewTraining(config.with("nas.workers.count", 1), model, corpus, origin, state);
  }

  private Identity identity(SearchConfig settings) {
    return TrainingCheckpoints.identity(
        settings.trainingOf(corpus.hash()), model.architecture(), model.nodeForm());
  }

  /** The folder that the configuration names, if it has a run. */
  Optional<Path> existing() {
    SearchConfig.Run run = config.settings().run();
    return Optional.of(run.directory().resolve(run.id()))
        .filter(folder -> !run.id().isEmpty() && GivenRun.isRun(folder));
  }

  /** Whether a folder trains this model from the same weights, apart from the limits. */
  boolean isIn(Path folder) throws CommandException, SearchFailedException {
    SearchConfig stored = GivenRun.settings(folder);
    Optional<String> base =
        Optional.of(RunFile.BASE.in(folder))
            .filter(any -> BaseModel.isIn(folder))
            .map(BaseModel::fingerprint);
    if (!base.equals(config.settings().corpus().base().map(BaseModel::fingerprint))) {
      return false;
    }
    if (Run.isTraining(folder)) {
      return GivenArchitecture.best(folder).or(stored.recipe().cells()).equals(model);
    }
    List<String> key = List.of(BaseKeys.MODEL_KEY);
    return stored.settings(key).equals(config.settings().settings(key))
        && stored.trainingOf("").equals(config.settings().trainingOf(""))
        && TrainingRun.textHash(folder).orElse(corpus.hash()).equals(corpus.hash());
  }

  /** Checks that the model fits the text and the settings. */
  void requireFit() throws SearchFailedException {
    TrainingChecks.require(config.settings().training(), cells(), corpus);
  }

  private Cells cells() {
    return new Cells(model.architecture().nodes(), model.nodeForm(), model.architecture().output());
  }

  /** Returns the model's microseconds per token, from the measurement in a folder of runs. */
  double tokenTime(Path runs) throws CommandException {
    SearchConfig here = CorpusChecks.here(config).settings();
    return TokenTimesFile.load(
            runs,
            cells(),
            here.training(),
            corpus,
            here.session(here.workers().device(0)),
            () -> {})
        .of(model.architecture());
  }

  /**
   * Creates the run on this machine. It gets a copy of any first model, so the run of that model
   * may change or go.
   */
  LocalRun create() throws CommandException, SearchFailedException {
    long started = System.nanoTime();
    ResolvedConfig here = CorpusChecks.here(config);
    requireFit();
    problem(here).requireFit(corpus);
    FoundDevices.require(here.settings());
    RunDirectory run = RunDirectory.create(here, "train");
    try {
      if (origin.isPresent()) {
        origin.get().write(run.path());
        here =
            here.with(
                BaseKeys.FOLDER_KEY,
                RunFile.BASE.in(run.path()).toAbsolutePath().normalize().toString());
        run.write(here);
      }
      if (stored.isPresent()) {
        stored.get().write(run.path(), identity(here.settings()));
      }
    } catch (IOException e) {
      throw LifeCycle.unwritable(run.path(), e);
    }
    return new LocalRun(
        run,
        FolderLock.take(run.path()),
        here,
        problem(here).on(corpus),
        started,
        LocalRun.Origin.CREATED);
  }

  private static RecurrentProblem problem(ResolvedConfig config) {
    return (RecurrentProblem) config.settings().problem();
  }
}
