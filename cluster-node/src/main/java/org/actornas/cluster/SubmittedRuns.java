package org.actornas.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.hosting.HostedRuns;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.cluster.hosting.RunningDownloads;
import org.actornas.cluster.hosting.Uploads;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.work.Lease;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.SearchActors;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.problem.SentText;
import org.actornas.worker.engine.Workload;

/**
 * Accepts, amends and opens the runs of submitted searches on a core node. The methods read files
 * and take seconds, so callers use a dispatcher for blocking calls.
 */
final class SubmittedRuns {
  /** Leaves room in a message between nodes, whose limit is in cluster-akka.conf. */
  private static final int MOST_CONFIG_BYTES = 3 << 19;

  /**
   * An upper bound on the size of a cell in a lease, assuming 25 cell nodes and one byte per
   * decision.
   */
  private static final long BYTES_OF_A_CELL = 64;

  private final NodeSettings node;
  private final HostedRuns runs;
  private final String code;
  private final Clock clock;
  private final Uploads uploads;
  private final RunningDownloads downloads = new RunningDownloads();

  /**
   * A search that is ready to begin.
   *
   * @param resources the search's open files
   * @param config the search's configuration for the worker nodes, as HOCON with every key
   */
  record Ready(SearchParts parts, SearchActors.Resources resources, String config) {}

  /**
   * @param code the version and commit of the program
   * @param clock supplies the local time for run names
   */
  SubmittedRuns(NodeSettings node, String code, Clock clock) {
    this.node = node;
    this.runs = node.folder();
    this.code = code;
    this.clock = clock;
    this.uploads = new Uploads(runs.path(), clock);
  }

  NodeSettings node() {
    return node;
  }

  HostedRuns folder() {
    return runs;
  }

  Uploads uploads() {
    return uploads;
  }

  RunningDownloads downloads() {
    return downloads;
  }

  String code() {
    return code;
  }

  /**
   * Loads a search's problem on a core node. An error message about the corpus includes the node's
   * name, because the corpus may be present on the user's machine but missing on the node.
   */
  private Workload loadOnCore(SearchConfig settings) throws SearchFailedException {
    requireLeaseSize(settings);
    try {
      return settings.problem().load();
    } catch (SearchFailedException e) {
      throw e.reason() == Reason.CORPUS ? onCore(e) : e;
    }
  }

  /**
   * Creates the folder of a new run. Only one thread at a time can do this, so two runs never get
   * the same name.
   *
   * @param name the run's name; if empty, one is generated from the time and the strategy
   * @return the name of the run
   * @throws SearchFailedException if the configuration or the corpus is invalid, if the run exists,
   *     or if its folder cannot be written
   */
  synchronized String begin(String name, String config) throws SearchFailedException {
    ResolvedConfig submitted = NodeSettings.submitted(config);
    requireConfigSize(submitted.searchText());
    String run =
        name.isEmpty()
            ? RunDirectory.newName(runs.path(), clock, submitted.settings().run().strategyInId())
            : name;
    if (!SearchConfig.Run.isId(run)) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "no run can be called '%s': expected %s".formatted(run, SearchConfig.Run.ID));
    }
    Path staging = uploads.staging(submitted.settings());
    try {
      LifeCycle.createHosted(
          runs.path(),
          run,
          submitted,
          code,
          search -> node.onCore(search, run, staging),
          this::loadSubmitted);
    } catch (IOException e) {
      throw onCore(LifeCycle.unwritable(runs.directory(run), e));
    }
    try {
      uploads.attach(submitted.settings(), runs.directory(run));
      return run;
    } catch (SearchFailedException e) {
      runs.discard(run);
      throw e;
    }
  }

  /** Also checks that the text is the one that the user has. */
  private Workload loadSubmitted(SearchConfig settings) throws SearchFailedException {
    Workload workload = loadOnCore(settings);
    try {
      SentText.requireSame(settings);
    } catch (SearchFailedException e) {
      throw onCore(e);
    }
    return workload;
  }

  private static void requireConfigSize(String config) throws SearchFailedException {
    int bytes = config.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MOST_CONFIG_BYTES) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the configuration has %,d bytes with all its keys. On a cluster, it may have %,d. Let long lists of choices be numbers of lines in a file",
              bytes,
              MOST_CONFIG_BYTES));
    }
  }

  /** Checks that the cells of a training lease fit in one message. */
  private static void requireLeaseSize(SearchConfig settings) throws SearchFailedException {
    int cells = settings.search().shared().minibatchesPerLease();
    long most = Lease.MAX_BYTES / BYTES_OF_A_CELL;
    if (cells > most) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "search.minibatches-per-lease is %d. On a cluster, it must be at most %d"
              .formatted(cells, most));
    }
  }

  /**
   * Amends a search that is not open, and returns the effect of resuming it. Reads the run's
   * folder, because the queue remembers only the latest ended searches.
   */
  CommandEffect reopening(HostProtocol.SearchCommand command, Fence fence)
      throws SearchFailedException, InvalidConfigException, IOException {
    String run = command.run();
    Optional<HostedSearch> saved = runs.saved(run);
    if (saved.isEmpty() || saved.get().stage().isOpen()) {
      return CommandEffect.unchanged(false, "there is no search " + run);
    }
    ConfigChanges changes =
        command instanceof HostProtocol.Amend amend
            ? new ConfigChanges(amend.config(), amend.overrides())
            : ConfigChanges.NONE;
    LifeCycle.amendHosted(
        new RunDirectory(run, runs.directory(run)),
        changes,
        fence,
        search -> node.onCore(search, run, RunFile.TEXT.in(runs.directory(run))),
        search -> {
          uploads.attach(search, runs.directory(run));
          return loadOnCore(search);
        });
    return CommandEffect.accepted(saved.get().reopened(), Optional.empty(), run + " is resumed");
  }

  /** Deletes an ended search, with the copies of its snapshots among the uploads. */
  HostProtocol.Answered remove(String run, Fence fence) throws IOException {
    List<String> snapshots =
        runs.saved(run).isPresent() ? Uploads.snapshotsOf(runs.directory(run)) : List.of();
    HostProtocol.Answered answer = runs.remove(run, fence);
    if (answer.done()) {
      uploads.delete(snapshots);
    }
    return answer;
  }

  /**
   * Opens a run so that this node can lead it.
   *
   * @throws SearchFailedException if the configuration or the corpus is invalid, or if the folder
   *     cannot be written
   */
  Ready open(String run, String submitted) throws SearchFailedException {
    Path folder = runs.directory(run);
    // a run whose folder is missing must not silently start over
    if (Files.notExists(RunFile.CONFIG.in(folder))) {
      throw new SearchFailedException(
          Reason.FILES,
          "on the core node %s: the run's folder %s is gone. Put it back"
              .formatted(node.name(), folder));
    }
    String config = NodeSettings.completed(submitted, folder);
    requireConfigSize(config);
    SearchConfig settings = node.onCore(NodeSettings.stored(config), run, RunFile.TEXT.in(folder));
    SearchParts parts = new SearchParts(settings, folder, loadOnCore(settings));
    parts.workload().log();
    try {
      return new Ready(
          parts, LifeCycle.open(parts, folder, node.own().cluster().address().host()), config);
    } catch (SearchFailedException e) {
      throw onCore(e);
    }
  }

  private SearchFailedException onCore(SearchFailedException e) {
    return new SearchFailedException(
        e.reason(), "on the core node %s: %s".formatted(node.name(), e.getMessage()), e);
  }
}
