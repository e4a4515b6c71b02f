package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.finals.FinalStage;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.SearchActors;
import org.actornas.search.Version;
import org.actornas.search.Widening;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.text.FailureText;
import org.actornas.search.warmstart.WarmStart;
import org.actornas.worker.engine.Workload;

/**
 * Creates, amends and opens runs. The command line, studies, the Java API and the cluster only
 * translate to these steps, so they accept the same runs. The {@link Reason} of a {@link
 * SearchFailedException} says why a step is rejected.
 *
 * <p>A run's config.conf has its settings. An amendment replaces that file by one rename, so a kill
 * leaves the old settings or the new ones.
 */
public final class LifeCycle {
  /** The keys that matter only when a search is created. */
  private static final Set<String> OF_A_NEW_RUN =
      Set.of("nas.run.directory", "nas.run.id", "nas.run.warm-start");

  /** The keys that a study sets for each of its searches. */
  private static final Set<String> OF_EACH_SEARCH =
      Set.of(
          "nas.run.directory",
          "nas.run.id",
          "nas.run.seed",
          "nas.run.strategy",
          "nas.run.strategy-class",
          "nas.study.seeds",
          "nas.study.strategies",
          "nas.study.vary",
          "nas." + StartFolder.KEY);

  private static final String NODES_APART =
      "# A search on a cluster: the keys that each node has for itself are not here.\n\n";

  private LifeCycle() {}

  /** Checks that this process can run a search, and loads its problem. */
  public interface Loader {
    Workload load(SearchConfig settings) throws SearchFailedException;
  }

  /** The loader of a search whose workers are on this machine. */
  public static Workload load(SearchConfig settings) throws SearchFailedException {
    Workload workload = loadProblem(settings);
    OwnStrategy.require(settings);
    return workload;
  }

  /** As {@link #load}, for a caller that brings the strategy itself. */
  public static Workload loadProblem(SearchConfig settings) throws SearchFailedException {
    SearchProgram.require(settings);
    Workload workload = settings.problem().load();
    FoundDevices.require(settings);
    return workload;
  }

  // ---- create

  /** Throws what {@link #create} would throw, but writes nothing. Returns the loaded problem. */
  public static Workload check(SearchConfig settings, Loader loader) throws SearchFailedException {
    Workload workload = loader.load(settings);
    WarmStart.require(settings);
    RunDirectory.requireCreatable(settings.run());
    return workload;
  }

  /** Creates a run on this machine. */
  public static LocalRun create(ResolvedConfig config, Loader loader) throws SearchFailedException {
    long started = System.nanoTime();
    Workload workload = check(config.settings(), loader);
    RunDirectory run = RunDirectory.create(config, config.settings().run().strategyInId());
    try {
      return new LocalRun(
          run, FolderLock.take(run.path()), config, workload, started, LocalRun.Origin.CREATED);
    } catch (SearchFailedException e) {
      run.discard();
      throw e;
    }
  }

  /**
   * Creates a run of a cluster.
   *
   * @param code the version and commit of the program
   */
  public static void createHosted(
      Path runs,
      String id,
      ResolvedConfig submitted,
      String code,
      Function<SearchConfig, SearchConfig> onNode,
      Loader loader)
      throws SearchFailedException, IOException {
    ResolvedConfig config = WarmStart.among(runs, submitted).absolute();
    SearchConfig settings = onNode.apply(config.settings());
    var _ = loader.load(settings);
    OwnStrategy.require(settings);
    WarmStart.require(settings);
    RunDirectory.named(runs, id)
        .write(code, settings, NODES_APART + config.searchText(), FileChanges.unfenced());
  }

  /** Creates the folder of a study. */
  public static Path createStudy(ResolvedConfig config) throws SearchFailedException {
    return RunDirectory.create(config, "study").path();
  }

  /** Finds the earlier study that a configuration names. It must have the same settings. */
  public static Optional<Path> findStudy(ResolvedConfig config)
      throws SearchFailedException, InvalidConfigException {
    Optional<Path> known = named(config);
    if (known.isEmpty()) {
      return known;
    }
    String changes = Identity.changes(ofStudy(here(stored(known.get()))), ofStudy(config));
    if (!changes.isEmpty()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the study %s was started with another configuration: %s. Choose another --run-id, or leave out the changed settings to continue it with those in %s."
              .formatted(config.settings().run().id(), changes, RunFile.CONFIG.in(known.get())));
    }
    return known;
  }

  /** The settings that must not change when a study is continued. */
  private static Map<String, String> ofStudy(ResolvedConfig config) {
    Map<String, String> values = new HashMap<>(config.settings().values());
    values.keySet().removeAll(SearchConfig.PROGRAM_CONDITIONS);
    values.keySet().removeAll(OF_EACH_SEARCH);
    return values;
  }

  /** Returns the folder that a configuration names, if it has a run. */
  private static Optional<Path> named(ResolvedConfig config) {
    SearchConfig.Run run = config.settings().run();
    return Optional.of(run.directory().resolve(run.id()))
        .filter(folder -> !run.id().isEmpty() && Files.exists(RunFile.CONFIG.in(folder)));
  }

  // ---- amend

  /** Computes the next settings of a run from its present ones. */
  private interface Change {
    ResolvedConfig of(ResolvedConfig stored) throws SearchFailedException, InvalidConfigException;
  }

  /** Amends the run that a whole configuration names, or creates it. */
  public static LocalRun createOrAmend(ResolvedConfig config, Loader loader)
      throws SearchFailedException, InvalidConfigException, IOException {
    Optional<Path> known = named(config);
    if (known.isEmpty()) {
      return create(config, loader);
    }
    RunDirectory run = RunDirectory.existing(known.get());
    return amend(run, stored -> allowed(run, stored, config, Set.of()), loader);
  }

  /**
   * Amends a run on this machine, and finds its files again if they have moved.
   *
   * @param changes lays the user's changes over a config.conf
   * @param notes receives the notes and warnings about the configuration
   */
  public static LocalRun amend(
      RunDirectory run,
      Function<Path, ConfigSources> changes,
      Consumer<Diagnostic> notes,
      Loader loader)
      throws SearchFailedException, InvalidConfigException, IOException {
    Change change =
        stored -> {
          ConfigSources sources = changes.apply(RunFile.CONFIG.in(run.path()));
          ResolvedConfig wanted = allowed(run, stored, sources.resolve(), OF_A_NEW_RUN);
          wanted.notes().forEach(notes);
          return StartFolder.follow(run.path(), stored.settings(), wanted, notes);
        };
    return amend(run, change, loader);
  }

  private static LocalRun amend(RunDirectory run, Change change, Loader loader)
      throws SearchFailedException, InvalidConfigException, IOException {
    FolderLock lock = FolderLock.take(run.path());
    try {
      ResolvedConfig stored = stored(run.path());
      ResolvedConfig wanted = change.of(stored);
      ResolvedConfig config = here(wanted);
      RunInputs.requireSame(run.path(), config.settings());
      boolean isCorrected = requireResumable(run, stored, wanted, config.settings());
      long started = System.nanoTime();
      Workload workload = loader.load(config.settings());
      if (RunDirectory.isComplete(run.path())) {
        SearchProgram.requireModel(config.settings(), workload);
      }
      boolean isPending = differs(stored, wanted);
      // the search can start only in a folder that has its space and belongs to no cluster
      if (isCorrected
          || Run.isSubmitted(run.path())
          || Widening.differs(stored.settings(), config.settings())) {
        FileChanges files = FileChanges.unfenced();
        SearchParts parts = new SearchParts(config.settings(), run.path(), workload);
        if (isCorrected) {
          Correction.forgetTrials(run.path(), files);
        }
        replace(run, stored, parts, config.runText(), files);
        files.delete(RunFile.CLUSTER_SEARCH.in(run.path()));
        isPending = false;
      }
      return new LocalRun(
          run,
          lock,
          config,
          workload,
          started,
          isCorrected
              ? LocalRun.Origin.CORRECTED
              : isPending ? LocalRun.Origin.CHANGED : LocalRun.Origin.STORED);
    } catch (SearchFailedException | InvalidConfigException | IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Amends a run of a cluster, which must have no leader.
   *
   * @param fence the fence of the cluster's host
   */
  public static void amendHosted(
      RunDirectory run,
      ConfigChanges changes,
      Fence fence,
      Function<SearchConfig, SearchConfig> onNode,
      Loader loader)
      throws SearchFailedException, InvalidConfigException, IOException {
    ResolvedConfig stored = stored(run.path());
    ResolvedConfig wanted =
        new ConfigSources().amending(RunFile.CONFIG.in(run.path()), changes).resolve();
    SearchConfig settings = onNode.apply(allowed(run, stored, wanted, OF_A_NEW_RUN).settings());
    boolean isCorrected = requireResumable(run, stored, wanted, settings);
    if (differs(stored, wanted)) {
      SearchParts parts = new SearchParts(settings, run.path(), loader.load(settings));
      if (isCorrected) {
        Correction.forgetTrials(run.path(), fence);
      }
      replace(run, stored, parts, NODES_APART + wanted.absolute().searchText(), fence);
    }
    if (RunDirectory.isComplete(run.path())) {
      fence.delete(RunFile.FACTS.in(run.path())); // or the run would look finished in the queue
    }
  }

  /** If a run has recorded no start folder, the folder that a resume has guessed is no change. */
  private static boolean differs(ResolvedConfig stored, ResolvedConfig now) {
    String start = "nas." + StartFolder.KEY;
    boolean isGuessed =
        stored.merged().getString(start).isEmpty()
            && now.source(start).equals(ResolvedConfig.MACHINE);
    return !(isGuessed ? now.with(start, "") : now)
            .settings()
            .values()
            .equals(stored.settings().values())
        // the values leave out the tables of costs
        || !now.assigned("nas.constraints").equals(stored.assigned("nas.constraints"));
  }

  /** Checks that a cluster's run takes these changes and then has work left. Writes nothing. */
  public static void requireAmendable(RunDirectory run, ConfigChanges changes)
      throws SearchFailedException, InvalidConfigException {
    ResolvedConfig stored = stored(run.path());
    ResolvedConfig wanted =
        new ConfigSources().amending(RunFile.CONFIG.in(run.path()), changes).resolve();
    var _ =
        requireResumable(
            run, stored, wanted, here(allowed(run, stored, wanted, OF_A_NEW_RUN)).settings());
  }

  /** Checks that a search has work left. Returns whether that is because it begins anew. */
  private static boolean requireResumable(
      RunDirectory run, ResolvedConfig stored, ResolvedConfig wanted, SearchConfig here)
      throws SearchFailedException {
    boolean isCorrected = Correction.isWanted(run.path(), stored, wanted);
    if (!isCorrected) {
      run.requireResumable(stored.settings(), here);
    }
    return isCorrected;
  }

  /** Returns the new settings, unless they change a key that determines the results. */
  private static ResolvedConfig allowed(
      RunDirectory run, ResolvedConfig stored, ResolvedConfig now, Set<String> alsoFixed)
      throws SearchFailedException {
    Set<String> fixed = new TreeSet<>(stored.settings().searchOf("").settings().keySet());
    fixed.addAll(alsoFixed);
    if (!Objects.equals(
        stored.settings().values().get(Widening.KEY), now.settings().values().get(Widening.KEY))) {
      fixed.remove(Widening.KEY); // more than digits has changed, so Widening decides
    }
    if (Correction.isWanted(run.path(), stored, now)) {
      fixed.removeAll(SearchConfig.CORRECTABLE);
    }
    fixed.removeIf(key -> key.startsWith(FinalStage.SETTING) || stored.agreesWith(now, key));
    if (!fixed.isEmpty()) {
      List<String> keys = List.copyOf(fixed);
      String values =
          Identity.changes(stored.settings().settings(keys), now.settings().settings(keys));
      String problem = String.join(", ", keys) + " cannot change";
      throw fixedSetting(values.isEmpty() ? problem : values + ", but " + problem, run);
    }
    return now;
  }

  /** Returns the error for a change that a resumed run does not take. */
  public static SearchFailedException fixedSetting(String problem, RunDirectory run) {
    return new SearchFailedException(
        Reason.FIXED_SETTING,
        ("%s when a search is resumed. For that, start a new search. To resume this one,"
                + " keep the settings in %s. You may change those that affect no existing result,"
                + " such as the budget, the epochs or evaluation.timeout.")
            .formatted(problem, RunFile.CONFIG.in(run.path())));
  }

  /** Replaces config.conf. Changes no file unless the checkpoint fits the new settings. */
  private static void replace(
      RunDirectory run, ResolvedConfig stored, SearchParts now, String text, FileChanges files)
      throws SearchFailedException {
    try {
      Widening.prepare(run.path(), stored.settings(), now, files);
      run.write(Version.current(), now.config(), text, files);
    } catch (IOException e) {
      throw notResumable(run.path(), now, e);
    }
  }

  // ---- open

  /** Reads the settings of a run or a study. */
  public static ResolvedConfig stored(Path run)
      throws SearchFailedException, InvalidConfigException {
    return new ConfigSources().run(RunDirectory.config(run)).resolve();
  }

  /**
   * Becomes the leader of a run, and reads its last checkpoint.
   *
   * @param host the name of this machine
   */
  public static SearchActors.Resources open(SearchParts parts, Path run, String host)
      throws SearchFailedException {
    try {
      return SearchActors.Resources.open(parts, run, host);
    } catch (UnfitFilesException e) {
      throw notResumable(run, parts, e);
    } catch (IOException e) {
      throw unwritable(run, e);
    }
  }

  /** Returns the error for a folder that this process cannot write. */
  public static SearchFailedException unwritable(Path run, IOException e) {
    return new SearchFailedException(
        Reason.CONFIGURATION,
        "the run's folder %s can't be written to: %s".formatted(run, FailureText.of(e)),
        e);
  }

  private static SearchFailedException notResumable(Path run, SearchParts parts, IOException e) {
    return new SearchFailedException(
        Reason.FILES,
        "the run in %s cannot be resumed: %s%s"
            .formatted(
                run,
                e.getMessage(),
                parts.workload().files().changesSince(run).map(". "::concat).orElse("")),
        e);
  }

  private static ResolvedConfig here(ResolvedConfig config) {
    return config.on(Runtime.getRuntime().availableProcessors());
  }
}
