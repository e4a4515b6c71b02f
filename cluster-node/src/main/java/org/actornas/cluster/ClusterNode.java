package org.actornas.cluster;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.PoisonPill;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.SpawnProtocol;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.ClusterSingletonSettings;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.SingletonActor;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import akka.io.Tcp;
import akka.management.cluster.bootstrap.ClusterBootstrap;
import akka.management.javadsl.AkkaManagement;
import com.typesafe.config.Config;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.cluster.hosting.Uploads;
import org.actornas.cluster.log.LogCourier;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.WorkFolders;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.transfer.TlsContexts;
import org.actornas.web.AccessToken;
import org.actornas.web.KnownHosts;
import org.actornas.web.PageFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node of a cluster in this process. */
public final class ClusterNode {
  /**
   * The time allowed for workers to give their leases back. They abandon their computations, but
   * finish saving the state of an earlier lease.
   */
  private static final Duration END_PATIENCE = Duration.ofSeconds(15);

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);
  private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);
  private static final Duration RESTART = Duration.ofSeconds(1);
  private static final Duration LAST_RESTART = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

  /** Why a node has ended. */
  public enum End {
    /** The user drained or stopped the node, or it was idle for too long. */
    LEFT,
    /** The cluster removed the node: it was unreachable or on the smaller side of a partition. */
    REMOVED,
    /**
     * The cluster removed the node, but this process can restart it. Only non-core nodes can
     * rejoin, and only after all their actors have stopped.
     */
    MAY_REJOIN
  }

  /** How long the actor system may take to end. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** How long connections may take to close before the node drops them. */
  private static final Duration CLOSING = Duration.ofSeconds(5);

  private final CompletableFuture<Done> ending = new CompletableFuture<>();
  private final SearchConfig settings;
  private final String name;
  private final HttpToken token;
  private final ActorSystem<SpawnProtocol.Command> system;

  private ClusterNode(
      SearchConfig settings,
      String name,
      HttpToken token,
      ActorSystem<SpawnProtocol.Command> system) {
    this.settings = settings;
    this.name = name;
    this.token = token;
    this.system = system;
  }

  /**
   * Starts a node. The node looks for a cluster until it finds one.
   *
   * @param name the name that users see
   * @param akka the user's Akka settings
   * @param code the version and commit of the program
   * @param pages a function that creates the routes that a core node serves in addition to {@link
   *     HttpApi}. They need the token
   * @throws SearchFailedException if an address, a port or the token cannot be used
   */
  public static ClusterNode start(
      SearchConfig settings,
      String name,
      Config akka,
      String code,
      NodeParts parts,
      Function<ActorSystem<?>, Route> pages)
      throws SearchFailedException, InterruptedException {
    HttpToken token = new HttpToken(settings.cluster(), System.getenv());
    TlsContexts certificates = NodeAkka.certificates(settings.cluster(), token);
    ActorSystemSetup setup = NodeAkka.of(settings.cluster(), certificates, name, code, akka);
    ActorSystem<SpawnProtocol.Command> system;
    try {
      system = ActorSystem.create(SpawnProtocol.create(), NodeAkka.SYSTEM, setup);
    } catch (RuntimeException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the node can't listen to nas.cluster.host and port, %s:%d: %s"
              .formatted(
                  settings.cluster().address().host(),
                  settings.cluster().address().port(),
                  ListenFailure.text(e)),
          e);
    }
    ClusterNode node = new ClusterNode(settings, name, token, system);
    try {
      node.begin(code, certificates, parts, pages);
      return node;
    } catch (SearchFailedException | RuntimeException | InterruptedException e) {
      system.terminate();
      throw e;
    }
  }

  /**
   * Checks that a node has certificates or a token. Call this quick check before any slow startup
   * step.
   *
   * @throws SearchFailedException if a check fails; the message names the configuration key at
   *     fault
   */
  public static void requireProtection(SearchConfig settings) throws SearchFailedException {
    NodeAkka.requireProtection(settings.cluster());
  }

  private void begin(
      String code, TlsContexts certificates, NodeParts parts, Function<ActorSystem<?>, Route> pages)
      throws SearchFailedException, InterruptedException {
    ClusterConfig cluster = settings.cluster();
    NodeSettings node =
        new NodeSettings(
            settings, name, Runtime.getRuntime().availableProcessors(), Optional.of(certificates));
    SubmittedRuns searches = new SubmittedRuns(node, code, Clock.system(ZoneId.systemDefault()));
    WorkFolders work =
        new WorkFolders(node.folder().path(), String.valueOf(cluster.joining().seeds()));
    RunsDisk disk = new RunsDisk(node.folder().path(), System::nanoTime);
    Map<String, String> runOfNode = new ConcurrentHashMap<>();
    ActorRef<HostProtocol> host =
        ClusterSingleton.get(system)
            .init(
                SingletonActor.of(
                        SearchHost.create(
                            new SearchHost.Partners(
                                searches,
                                settings.cluster().searchesAtOnce(),
                                () -> ClusterView.of(system),
                                Clock.systemUTC(),
                                System::nanoTime,
                                runOfNode,
                                disk)),
                        SearchHost.NAME)
                    .withProps(DispatcherSelector.fromConfig("actornas.host-dispatcher"))
                    .withSettings(
                        ClusterSingletonSettings.create(system)
                            .withRole(ClusterConfig.Role.CORE.label())));
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "tell that the node ends",
            () -> {
              ending.complete(Done.getInstance());
              dropConnectionsSoon();
              return CompletableFuture.completedFuture(Done.getInstance());
            });
    if (cluster.isCore()) {
      system.systemActorOf(MemberWatch.create(runOfNode), "member-watch", Props.empty());
      parts.metrics().addDisk(disk);
      system
          .scheduler()
          .scheduleWithFixedDelay(
              Duration.ZERO, PROBE_INTERVAL, disk::probe, system.executionContext());
      system
          .scheduler()
          .scheduleWithFixedDelay(
              Duration.ZERO,
              SWEEP_INTERVAL,
              searches.uploads()::sweep,
              system.dispatchers().lookup(DispatcherSelector.blocking()));
    } else {
      system.systemActorOf(CoreWatch.create(this::findAnotherCluster), "core-watch", Props.empty());
    }
    if (cluster.isWorker()) {
      offerDevices(new CrewPreparation(node, work), host, parts);
      system.systemActorOf(
          Housekeeper.create(work, parts.trials(), host),
          "housekeeper",
          DispatcherSelector.blocking());
    }
    system.systemActorOf(LogCourier.create(name, parts.log(), host), "log-courier", Props.empty());
    ServerBinding server = serve(host, searches.uploads(), disk, parts.metrics(), pages);
    String http = server.localAddress().getHostString() + ":" + server.localAddress().getPort();
    LogEvent.NODE_STARTED.log(
        LOG,
        name,
        cluster.roles().stream().map(ClusterConfig.Role::label).toList(),
        self(),
        http,
        cluster.isWorker() ? devices() : List.of());
    if (cluster.isCore()) {
      LogEvent.PAGE_SERVED.log(LOG, "http://" + http, token.source());
    }
    join();
  }

  /**
   * Joins the cluster. This is the last startup step, so that a node that cannot start never
   * becomes a member.
   */
  private void join() {
    ClusterConfig cluster = settings.cluster();
    system.systemActorOf(JoinWatch.create(cluster, name), "join-watch", Props.empty());
    if (cluster.joining().discovery() == ClusterConfig.Discovery.KUBERNETES) {
      ClusterBootstrap.get(system).start();
    } else {
      Cluster.get(system).manager().tell(new JoinSeedNodes(NodeAkka.seeds(cluster)));
    }
  }

  /**
   * Akka does not end until its connections have closed. One to a node that is cut off can stay
   * open until TCP gives up, which takes 15 minutes.
   */
  private void dropConnectionsSoon() {
    ActorRef<PoisonPill> connections =
        Adapter.toTyped(Tcp.get(Adapter.toClassic(system)).getManager());
    system
        .scheduler()
        .scheduleOnce(
            CLOSING, () -> connections.tell(PoisonPill.getInstance()), system.executionContext());
  }

  private String self() {
    return ClusterView.text(Cluster.get(system).selfMember().address());
  }

  private List<String> devices() {
    SearchConfig.Workers workers = settings.workers();
    return IntStream.range(0, workers.count())
        .mapToObj(number -> workers.device(number).text())
        .toList();
  }

  private void offerDevices(CrewPreparation crews, ActorRef<HostProtocol> host, NodeParts parts) {
    Behavior<WorkerHost.Command> workerHost =
        Behaviors.supervise(
                WorkerHost.create(
                    new WorkerHost.Partners(
                        new NodeDescription(
                            name,
                            self(),
                            devices(),
                            settings.cluster().access().allowPrograms(),
                            Gpus.bytesPerWorker(devices().stream().map(Device::new).toList())),
                        search ->
                            crews.crew(search, parts.metrics()::transferredBytes, parts.trials()),
                        host,
                        settings.cluster().joining().leaveWhenIdle(),
                        this::end,
                        parts.trials())))
            .onFailure(SupervisorStrategy.restartWithBackoff(RESTART, LAST_RESTART, 0.1));
    ActorRef<WorkerHost.Command> workers =
        AskPattern.<SpawnProtocol.Command, ActorRef<WorkerHost.Command>>ask(
                system,
                replyTo ->
                    new SpawnProtocol.Spawn<>(workerHost, "worker-host", Props.empty(), replyTo),
                END_PATIENCE,
                system.scheduler())
            .toCompletableFuture()
            .join();
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            "hand back leases",
            () ->
                AskPattern.<WorkerHost.Command, WorkerHost.Ended>ask(
                        workers, WorkerHost.End::new, END_PATIENCE, system.scheduler())
                    .handle((ended, late) -> Done.getInstance()));
  }

  /**
   * Ends the node as if the cluster had removed it. The command {@code nas node} then starts the
   * node again.
   */
  private void findAnotherCluster() {
    CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());
  }

  private ServerBinding serve(
      ActorRef<HostProtocol> host,
      Uploads uploads,
      RunsDisk disk,
      NodeMetrics metrics,
      Function<ActorSystem<?>, Route> pages)
      throws SearchFailedException, InterruptedException {
    ClusterConfig.Http http = settings.cluster().access().http();
    Optional<AccessToken> access =
        settings.cluster().isCore() ? Optional.of(token.read()) : Optional.empty();
    try {
      HttpApi api = new HttpApi(system, host, access, this::missing, metrics, disk);
      Route health = AkkaManagement.get(system).getRoutes();
      Route all =
          settings.cluster().isCore()
              ? api.route(
                  health.orElse(new PageFiles(system).route()),
                  api.upload(uploads).orElse(pages.apply(system)))
              : api.route(health, Directives.reject());
      return Http.get(system)
          .newServerAt(http.host(), http.port())
          .bind(
              new KnownHosts(http.host(), http.allowedHosts(), "nas.cluster.http.allowed-hosts")
                  .only(all))
          .toCompletableFuture()
          .get()
          .addToCoordinatedShutdown(Duration.ofSeconds(2), Adapter.toClassic(system));
    } catch (ExecutionException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the web server can't listen to nas.cluster.http.host and port, %s:%d: %s"
              .formatted(http.host(), http.port(), ListenFailure.text(e)),
          e);
    }
  }

  /** Why this node is not a member of a cluster; empty if it is a member. */
  private Optional<String> missing() {
    return Membership.missing(settings.cluster(), Cluster.get(system).selfMember().status());
  }

  /** Makes the node leave the cluster and end. Returns at once. */
  public void end() {
    CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.jvmExitReason());
  }

  /** Whether the user ended the node. */
  private boolean left() {
    return CoordinatedShutdown.get(system)
        .getShutdownReason()
        .filter(
            why ->
                why.equals(CoordinatedShutdown.clusterLeavingReason())
                    || why.equals(CoordinatedShutdown.jvmExitReason()))
        .isPresent();
  }

  /**
   * Waits until the node has ended. Times out if actors hang, so that the process can exit and be
   * restarted by a supervisor.
   *
   * @throws SearchFailedException if the cluster has rejected the node
   */
  public End await() throws SearchFailedException, InterruptedException {
    boolean whole = true;
    try {
      ending.get();
      system.getWhenTerminated().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the actor system did not end", e);
    } catch (TimeoutException e) {
      LogEvent.NODE_STUCK.log(LOG, name, LIMIT.toSeconds());
      whole = false;
    }
    if (left()) {
      return End.LEFT;
    }
    if (CoordinatedShutdown.get(system)
        .getShutdownReason()
        .equals(Optional.of(CoordinatedShutdown.incompatibleConfigurationDetectedReason()))) {
      String reason = VersionCheck.rejection(system.settings().config());
      LogEvent.NODE_ENDED.log(LOG, name, "the cluster rejected its version or its settings");
      throw new SearchFailedException(Reason.CONFIGURATION, reason);
    }
    return whole && !settings.cluster().isCore() ? End.MAY_REJOIN : End.REMOVED;
  }
}
