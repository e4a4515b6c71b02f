package org.actornas.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.Http;
import akka.http.javadsl.server.Directives;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.Metric;
import org.actornas.web.AccessToken;

/**
 * Serves the real {@link HttpApi} for an example cluster in which every optional value is known.
 * Its two searches, {@code cells} and {@code program}, are over. The answer to a command quotes the
 * message that the host of searches has received.
 */
public final class ExampleNode {
  private ExampleNode() {}

  /** Listens on a free port until the actor system ends. Returns the address. */
  public static URI serve(ActorSystem<?> system, String token) {
    ActorRef<HostProtocol> host =
        system.systemActorOf(
            Behaviors.<HostProtocol>receiveMessage(
                message -> {
                  answer(message);
                  return Behaviors.same();
                }),
            "example-host",
            Props.empty());
    HttpApi api =
        new HttpApi(
            system,
            host,
            Optional.of(new AccessToken(token)),
            Optional::empty,
            new NodeMetrics(),
            new RunsDisk(Path.of(""), System::nanoTime));
    int port =
        Http.get(system)
            .newServerAt("127.0.0.1", 0)
            .bind(api.route(Directives.reject(), Directives.reject()))
            .toCompletableFuture()
            .join()
            .localAddress()
            .getPort();
    return URI.create("http://127.0.0.1:" + port);
  }

  private static void answer(HostProtocol message) {
    Answered quoted = new Answered(true, message.toString());
    if (message instanceof HostProtocol.GetOverview request) {
      request.replyTo().tell(overview());
    } else if (message instanceof HostProtocol.Submit submit) {
      submit.replyTo().tell(quoted);
    } else if (message instanceof HostProtocol.SearchCommand command) {
      command.replyTo().tell(quoted);
    } else if (message instanceof HostProtocol.DrainNode drain) {
      drain.replyTo().tell(quoted);
    } else if (message instanceof HostProtocol.Remove remove) {
      remove.replyTo().tell(quoted);
    }
  }

  private static Overview overview() {
    NodeStatus node =
        new NodeStatus(
            "node",
            "127.0.0.1:25520",
            List.of("cpu", "cpu"),
            List.of("worker"),
            "up",
            true,
            9000,
            "cells",
            false,
            "",
            Optional.of(new NodeLoad(List.of(0.5, 0.5), 1e6)),
            0);
    return new Overview(List.of(search("program", true), search("cells", false)), List.of(node));
  }

  private static SearchStatus search(String name, boolean byProgram) {
    Objectives objectives = byProgram ? Objectives.REWARD : Objectives.PERPLEXITY;
    Map<String, Number> values = new HashMap<>();
    Metric.carried(objectives).forEach(metric -> values.put(metric.column(objectives), 1));
    WorkerStatus.HeldLease lease = new WorkerStatus.HeldLease(new LeaseId(7, 1, 1), "evaluate");
    Status status =
        new Status(
            new Standing(
                1, 2, "controller", 3, 4, 5, 6, objectives, Report.NamedNumber.all(values)),
            List.of(
                new WorkerStatus("node-1", "cpu", Optional.of(lease), 3, ""),
                new WorkerStatus("node-2", "cpu", Optional.empty(), 0, "paused")),
            "",
            0,
            1,
            false,
            Optional.of(new Limit(Limit.Cause.COMPUTING, 0.9)),
            4);
    return new SearchStatus(
        name, SearchStage.FINISHED, 0, 1, "", Optional.of(status), 60, 600, "", false);
  }
}
