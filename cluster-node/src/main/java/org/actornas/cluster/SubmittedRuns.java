package org.actornas.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.security.NodeCertificates;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.transfer.FolderCopier;
import org.actornas.protocol.transfer.TransferSettings;
import org.actornas.protocol.transfer.WeightsServer;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.work.Lease;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.SearchBook;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.SearchActors;
import org.actornas.search.WorkerCrew;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.WorkFolders;
import org.actornas.search.notes.SettingNote;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.OutOfMemoryEnd;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.problem.SentText;
import org.actornas.tensorflow.NativeResources;
import org.actornas.worker.engine.Workload;

/**
 * Prepares submitted searches on this node. The methods read files and take seconds, so callers use
 * a dispatcher for blocking calls.
 */
final class SubmittedRuns {
  private static final String ORIGIN = "the submitted configuration";

  private static final int KEY_BYTES = 24;

  /** Leaves room in a message between nodes, whose limit is in cluster-akka.conf. */
  private static final int MOST_CONFIG_BYTES = 3 << 19;

  /**
   * The minimum size of the buffer in which workers' pushes wait for the weights store. The buffer
   * is enlarged if necessary to hold two maximum-size pushes, if their size is known.
   */
  private static final long LEAST_TRANSFER_MEMORY = 256L << 20;

  private static final Duration TRANSFER_PIECE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TRANSFER_RETRY = Duration.ofMillis(500);

  /**
   * An upper bound on the size of a cell in a lease, assuming 25 cell nodes and one byte per
   * decision.
   */
  private static final long BYTES_OF_A_CELL = 64;

  private final SearchConfig node;
  private final String name;
  private final String code;
  private final int cores;
  private final Clock clock;
  private final UploadedCode uploads;
  private final WorkFolders work;

  /**
   * A search that is ready to begin.
   *
   * @param resources the search's open files
   * @param config the search's configuration for the worker nodes, as HOCON with every key
   */
  record Ready(SearchParts parts, SearchActors.Resources resources, String config) {}

  /**
   * @param node this node's own configuration
   * @param name the name of this node, which users see
   * @param code the version and commit of the program
   * @param cores the number of CPU cores of this machine
   * @param clock supplies the local time for run names
   */
  SubmittedRuns(SearchConfig node, String name, String code, int cores, Clock clock) {
    this.node = node;
    this.name = name;
    this.code = code;
    this.cores = cores;
    this.clock = clock;
    this.uploads = new UploadedCode(runs(), clock);
    this.work = new WorkFolders(runs(), String.valueOf(node.cluster().joining().seeds()));
  }

  UploadedCode uploads() {
    return uploads;
  }

  WorkFolders work() {
    return work;
  }

  /** The saved state of a run; empty if this node's folder of runs has no such search. */
  Optional<HostedSearch> saved(String run) throws IOException {
    return SearchConfig.Run.isId(run) ? SearchBook.search(directory(run)) : Optional.empty();
  }

  private Optional<HostedSearch> identified(String identity) throws IOException {
    return saved(HostedSearch.runOf(identity)).filter(search -> search.identity().equals(identity));
  }

  /**
   * The saved stage of a run; {@link SearchStage#NONE} if it was deleted. A run that this folder of
   * runs has never had, or cannot read, counts as stopped, so that worker nodes keep its results.
   */
  SearchStage stage(String identity) throws IOException {
    String run = HostedSearch.runOf(identity);
    boolean isCertain =
        SearchBook.hasHad(runs(), identity)
            && (!Run.isSubmitted(directory(run)) || saved(run).isPresent());
    return identified(identity)
        .map(HostedSearch::stage)
        .orElse(isCertain ? SearchStage.NONE : SearchStage.STOPPED);
  }

  /** Deletes an ended search. Its state goes last, so that a failed deletion can be repeated. */
  HostProtocol.Answered remove(String run, Fence fence) throws IOException {
    if (saved(run).isEmpty()) {
      return new HostProtocol.Answered(false, "there is no search " + run);
    }
    if (LockFile.isLocked(directory(run))) {
      return new HostProtocol.Answered(false, "a command on the core node uses the run " + run);
    }
    fence.require();
    for (Path file : Disk.list(directory(run))) {
      if (!file.endsWith(SearchBook.FILE)) {
        Disk.deleteAll(file);
      }
    }
    Disk.deleteAll(directory(run));
    return new HostProtocol.Answered(true, run + " is deleted");
  }

  String code() {
    return code;
  }

  /** The folder of all runs. */
  Path runs() {
    return node.run().directory().toAbsolutePath().normalize();
  }

  Path directory(String run) {
    return runs().resolve(run);
  }

  /**
   * Combines the configuration of an accepted search with this node's own configuration.
   *
   * @throws SearchFailedException if the configuration is invalid
   */
  SearchConfig settings(String run, String config) throws SearchFailedException {
    return resolved(accepted(config)).settings().onNode(node, run, cores);
  }

  /** Whether a search runs a user's program, which a worker node must allow. */
  boolean needsPermission(HostedSearch search) {
    try {
      return settings(search.run(), search.config()).hasCommand();
    } catch (SearchFailedException e) {
      return false; // the search's leader reports the invalid configuration
    }
  }

  private static ResolvedConfig resolved(ConfigSources sources) throws SearchFailedException {
    try {
      return sources.resolve();
    } catch (InvalidConfigException e) {
      throw new SearchFailedException(Reason.CONFIGURATION, String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns the settings of the run's config.conf, which may have been amended. */
  private static String completed(String submitted, Path folder) throws SearchFailedException {
    try {
      return accepted(submitted).continuing(RunFile.CONFIG.in(folder)).searchAsWritten();
    } catch (InvalidConfigException e) {
      throw new SearchFailedException(Reason.CONFIGURATION, String.valueOf(e.getMessage()), e);
    }
  }

  private static ConfigSources accepted(String config) {
    return new ConfigSources().accepted(config, ORIGIN);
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
    ResolvedConfig submitted = resolved(new ConfigSources().text(config, ORIGIN));
    requireConfigSize(submitted.searchText());
    String run =
        name.isEmpty()
            ? RunDirectory.newName(runs(), clock, submitted.settings().run().strategy().label())
            : name;
    if (!SearchConfig.Run.isId(run)) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "no run can be called '%s': expected %s".formatted(run, SearchConfig.Run.ID));
    }
    Path staging = uploads.staging(submitted.settings());
    try {
      LifeCycle.createHosted(
          runs(),
          run,
          submitted,
          code,
          search -> onCore(search, run, staging),
          this::loadSubmitted);
    } catch (IOException e) {
      throw onCore(LifeCycle.unwritable(directory(run), e));
    }
    try {
      uploads.attach(submitted.settings(), directory(run));
      return run;
    } catch (SearchFailedException e) {
      discard(run);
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

  /**
   * @param texts the folder in which the search's text is unpacked, if it was sent
   */
  private SearchConfig onCore(SearchConfig search, String run, Path texts) {
    SearchConfig own = search.onNode(node, run, cores);
    return withText(own, SentText.in(texts, own));
  }

  private static SearchConfig withText(SearchConfig search, Optional<Path> text) {
    return text.map(search::withText).orElse(search);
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
    Optional<HostedSearch> saved = saved(run);
    if (saved.isEmpty() || saved.get().stage().isOpen()) {
      return CommandEffect.unchanged(false, "there is no search " + run);
    }
    ConfigSources.Changes changes =
        command instanceof HostProtocol.Amend amend
            ? new ConfigSources.Changes(amend.config(), amend.overrides())
            : ConfigSources.Changes.NONE;
    LifeCycle.amendHosted(
        new RunDirectory(run, directory(run)),
        changes,
        fence,
        search -> onCore(search, run, RunFile.TEXT.in(directory(run))),
        search -> {
          uploads.attach(search, directory(run));
          return loadOnCore(search);
        });
    return CommandEffect.accepted(saved.get().reopened(), Optional.empty(), run + " is resumed");
  }

  /** Deletes the folder of a run that was not accepted. */
  void discard(String run) {
    new RunDirectory(run, directory(run)).discard();
  }

  /**
   * Opens a run so that this node can lead it.
   *
   * @throws SearchFailedException if the configuration or the corpus is invalid, or if the folder
   *     cannot be written
   */
  Ready open(String run, String submitted) throws SearchFailedException {
    Path folder = directory(run);
    // a run whose folder is missing must not silently start over
    if (Files.notExists(RunFile.CONFIG.in(folder))) {
      throw new SearchFailedException(
          Reason.FILES,
          "on the core node %s: the run's folder %s is gone. Put it back".formatted(name, folder));
    }
    String config = completed(submitted, folder);
    requireConfigSize(config);
    SearchConfig settings =
        onCore(resolved(accepted(config)).settings(), run, RunFile.TEXT.in(folder));
    SearchParts parts = new SearchParts(settings, folder, loadOnCore(settings));
    parts.workload().log();
    try {
      return new Ready(
          parts, LifeCycle.open(parts, folder, node.cluster().address().host()), config);
    } catch (SearchFailedException e) {
      throw onCore(e);
    }
  }

  /**
   * Makes a store of shared weights accessible to workers on other nodes. Each running search has
   * its own port. One more port is available for a stopped search that is still saving its results.
   */
  WeightsServer serve(
      ActorSystem<?> system,
      ActorRef<WeightsProtocol> store,
      SearchParts parts,
      Supplier<Future<ControllerProtocol.Status>> controller)
      throws IOException {
    LedFolder run =
        new LedFolder(
            directory(parts.config().run().id()),
            parts.problem().code(),
            parts.config().shipping().sentText(),
            controller);
    run.clear();
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    ClusterConfig cluster = node.cluster();
    int port = cluster.address().weightsPort();
    while (true) {
      try {
        return WeightsServer.listen(
            system,
            store,
            new WeightsAddress(cluster.address().host(), port, HexFormat.of().formatHex(key)),
            transfer(parts),
            run);
      } catch (IOException e) {
        port++;
        if (port > cluster.address().weightsPort() + cluster.searchesAtOnce()) {
          throw e;
        }
      }
    }
  }

  /**
   * Prepares the workers of this node for a search.
   *
   * @param transferred a function that returns the number of bytes of weights that workers have
   *     pulled and pushed
   * @throws SearchFailedException if the configuration or the corpus is invalid
   */
  WorkerHost.PreparedCrew crew(
      NodeProtocol.Assigned search, DoubleSupplier transferred, KeptTrials trials)
      throws SearchFailedException, IOException {
    trials.prepare(search);
    boolean isShared = identified(search.identity()).isPresent();
    Path folder = isShared ? directory(search.run()) : work.of(search.identity());
    SearchConfig sent = settings(search.run(), search.config());
    requireAllowed(sent);
    FolderCopier leader =
        new FolderCopier(
            search.weights(), transfer(sent, LEAST_TRANSFER_MEMORY, LEAST_TRANSFER_MEMORY), name);
    String program = work.prepare(sent, search.identity(), folder, leader);
    SearchConfig settings =
        withText(
            sent.hasCommand() ? settings(search.run(), search.config() + "\n" + program) : sent,
            work.text(sent, search.identity(), leader));
    SearchParts own = new SearchParts(settings, folder, settings.problem().load());
    SettingNotes.onNode(own.config()).forEach(SettingNote::log);
    if (node.cluster().access().allowPrograms() && own.config().text().isPresent()) {
      FoundDevices.open(own.config());
    }
    own.workload().log();
    TransferSettings transfer = transfer(own);
    SearchParts parts = isShared ? own : own.copying(leader);
    NativeResources natives = new NativeResources(OutOfMemoryEnd.ofThisProcess());
    LoadMeter meter = new LoadMeter();
    return new WorkerHost.PreparedCrew(
        rejections ->
            WorkerCrew.create(
                parts,
                new WorkerCrew.Partners(
                    name,
                    search.controller(),
                    WorkerCrew.StoreAccess.remote(search.weights(), transfer, parts),
                    natives,
                    rejections,
                    Optional.of(trials))),
        parts::tokens,
        () -> parts.busyNanos(System.nanoTime()).stream().mapToLong(Long::longValue).sum(),
        () -> {
          long now = System.nanoTime();
          return meter.load(
              new LoadMeter.Reading(now, parts.busyNanos(now), transferred.getAsDouble()));
        },
        natives);
  }

  private void requireAllowed(SearchConfig search) throws SearchFailedException {
    if (search.hasCommand() && !node.cluster().access().allowPrograms()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the search runs the program %s, which this node does not allow: set nas.cluster.allow-programs = true in its configuration, and start it again"
              .formatted(search.command()));
    }
  }

  /** The settings for weight transfers between nodes. */
  TransferSettings transfer(SearchParts parts) {

    long memory = Math.max(LEAST_TRANSFER_MEMORY, 2 * (parts.weightsBytes() + parts.cursorBytes()));
    // A message of unknown size, such as a finalist's, must fit beside the blocks that it replaces.
    long half = Runtime.getRuntime().maxMemory() / 2;
    return transfer(
        parts.config(), memory, parts.hasOpenSupernet() ? half : Math.max(memory, half));
  }

  private TransferSettings transfer(SearchConfig search, long memory, long largest) {
    ClusterConfig.Tls tls = node.cluster().access().tls();
    return new TransferSettings(
        memory,
        largest,
        TRANSFER_PIECE_TIMEOUT,
        search.workers().leaseTimeout(),
        TRANSFER_RETRY,
        tls.enabled() ? Optional.of(NodeCertificates.of(tls)) : Optional.empty());
  }

  private SearchFailedException onCore(SearchFailedException e) {
    return new SearchFailedException(
        e.reason(), "on the core node %s: %s".formatted(name, e.getMessage()), e);
  }
}
