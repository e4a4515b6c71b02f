package org.actornas.deploy.command;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.server.Route;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.actornas.cluster.ClusterNode;
import org.actornas.cluster.HttpToken;
import org.actornas.cluster.NodeParts;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.Version;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.logging.LogOrigin;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.problem.FoundDevices;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeCache;
import org.actornas.transfer.DaemonThreads;
import org.actornas.web.RunPages;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(description = "Start a node of a cluster. It runs until nas drain or a signal ends it.")
final class NodeCommand implements Callable<Integer> {
  private static final Duration CORE_START = Duration.ofMinutes(1);

  private final PrintStream out;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "HOCON file, such as conf/core.conf or conf/worker.conf.")
  private @Nullable Path file;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "core, worker, or both: core,worker. Overrides cluster.roles.")
  private @Nullable String role;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Set one key, such as cluster.port=25521. Overrides the file and the variables; may be repeated.")
  private List<String> assignments = new ArrayList<>();

  NodeCommand(PrintStream out) {
    this.out = out;
  }

  @Override
  public Integer call() throws Exception {
    ResolvedConfig resolved = sources().resolve();
    resolved.notes().forEach(note -> out.println(note.line()));
    SearchConfig settings = resolved.settings();
    ClusterConfig cluster = settings.cluster();
    if (!cluster.joining().leaveWhenIdle().isZero()
        && cluster.joining().discovery() == ClusterConfig.Discovery.KUBERNETES) {
      out.println(
          Diagnostic.note(
                  "node-restarts",
                  "nas.cluster.leave-when-idle frees only the pod of a Job. A Deployment starts the node again")
              .line());
    }
    new HttpToken(cluster, System.getenv())
        .await(CORE_START, reason -> out.println("still waiting: " + reason));
    String name = name(cluster);
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    try (Interruption interruption = Interruption.listen(this::announceEnd);
        RunLogging logging =
            RunLogging.open(
                settings.log(),
                cluster.storage().directory(),
                new LogOrigin(name, roles(cluster), ""),
                probe.style(),
                Set.of(),
                out::println);
        KeptTrials trials = new KeptTrials()) {
      ClusterNode.requireProtection(settings);
      var unusedFolder = NativeCache.require(); // a core node loads TensorFlow only for a search
      if (cluster.isWorker()) {
        FoundDevices.requireOnNode(
            resolved.on(Runtime.getRuntime().availableProcessors()).settings());
      }
      NodeMetrics metrics = new NodeMetrics();
      if (cluster.isWorker() && settings.workers().devices().stream().anyMatch(Device::isGpu)) {
        metrics.addGpus();
      }
      logging.observe(metrics.events());
      LogOutbox outbox = new LogOutbox();
      logging.forward(outbox::add);
      return runNode(resolved, name, new NodeParts(metrics, outbox, trials), interruption);
    }
  }

  /** A stalled console must not keep the node from leaving. */
  private void announceEnd() {
    DaemonThreads.named("last-words")
        .newThread(() -> out.println("leaving the cluster ... (repeat to end at once)"))
        .start();
  }

  private ConfigSources sources() {
    ConfigSources sources = new ConfigSources();
    if (file != null) {
      sources.file(file);
    }
    sources.nodeVariables(System.getenv());
    assignments.forEach(sources::assignment);
    if (role != null) {
      sources.option("--role " + role, "cluster.roles", role);
    }
    return sources;
  }

  /** Runs the node. If the cluster removes a node that is allowed to rejoin, restarts the node. */
  private static int runNode(
      ResolvedConfig resolved, String name, NodeParts parts, Interruption interruption)
      throws SearchFailedException, InterruptedException {
    Logger log =
        LoggerFactory.getLogger(NodeCommand.class); // a static logger would slow down --help
    while (true) {
      ClusterNode node =
          ClusterNode.start(
              resolved.settings(),
              name,
              resolved.akka(),
              Version.current(),
              parts,
              system -> pages(system, resolved.settings()));
      interruption.onInterrupt(cause -> node.end());
      ClusterNode.End end = node.await();
      if (interruption.cause().isPresent()) {
        LogEvent.NODE_ENDED.log(log, name, interruption.cause().get().name());
        return interruption.cause().get().exitCode();
      }
      switch (end) {
        case LEFT -> {
          LogEvent.NODE_ENDED.log(log, name, "it has left the cluster");
          return ExitCode.OK.code();
        }
        case REMOVED -> {
          LogEvent.NODE_ENDED.log(log, name, "the cluster removed it");
          return ExitCode.NODE_REMOVED.code();
        }
        case MAY_REJOIN ->
            LogEvent.NODE_REJOINS.log(
                log, name, "the cluster removed it, or has no core node left");
      }
    }
  }

  /** Creates the web pages that show the runs of the cluster. */
  private static Route pages(ActorSystem<?> system, SearchConfig settings) {
    Path runs = settings.run().directory().toAbsolutePath().normalize();
    RunPages pages =
        new RunPages(
            system,
            runs,
            settings.cluster().storage().directory().resolve("logs"),
            new RunPages.Place(runs.toString(), Version.current(), true),
            run -> NodeSettings.latestModel(settings, run));
    return pages.route();
  }

  private static String name(ClusterConfig cluster) {
    if (!cluster.name().isEmpty()) {
      return cluster.name();
    }
    long number =
        cluster.address().port() == 0 ? ProcessHandle.current().pid() : cluster.address().port();
    String host = cluster.address().host().replaceAll("[^A-Za-z0-9.-]", "_");
    return roles(cluster) + "-" + host + "-" + number;
  }

  private static String roles(ClusterConfig cluster) {
    return cluster.roles().stream().map(ClusterConfig.Role::label).collect(Collectors.joining("-"));
  }
}
