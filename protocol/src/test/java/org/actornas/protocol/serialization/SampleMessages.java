package org.actornas.protocol.serialization;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.WireMessage;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.work.Claim;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;

/** Messages of every type, and with every kind of work and outcome. */
final class SampleMessages {
  private static final Architecture SMALL = Architecture.of(3, 0, 1);
  private static final Architecture CELL = Architecture.parse("0 0 1 1 2 0 3");
  private static final Report REPORT =
      Report.of(0.5, List.of(new Report.NamedNumber("accuracy", 0.9)));
  private static final Report FAILED = new Report(Double.NaN, List.of(), "exit code 1");
  private static final LeaseId LEASE = new LeaseId(41, 2, 7);
  private static final StreamCursor CURSOR =
      new StreamCursor(1, 140, new float[] {0.5f, -1.25f, Float.MIN_VALUE, -0f});
  private static final Outcome.Trained TRAINED = new Outcome.Trained(4.25, 10, 1, CURSOR);

  private static final NodeDescription NODE =
      new NodeDescription("gpu-box", "10.0.0.7:25520", List.of("gpu:0", "gpu:1"), true, 0);

  private static final NodeLoad LOAD = new NodeLoad(List.of(0.75, 1.0), 4e6);

  private SampleMessages() {}

  static List<WireMessage> all(Function<String, ActorRef<?>> refs) {
    return List.of(
        new ControllerProtocol.RequestWork(
            new WorkerDescription("worker-1", "gpu:0", "cafe"),
            Optional.empty(),
            ref(refs, "worker")),
        new ControllerProtocol.RequestWork(
            new WorkerDescription("worker-1", "gpu:0", "cafe"),
            Optional.of(LEASE),
            ref(refs, "worker")),
        new ControllerProtocol.WithdrawRequest("worker-1", Optional.empty(), ref(refs, "worker")),
        new ControllerProtocol.WithdrawRequest("worker-1", Optional.of(LEASE), ref(refs, "worker")),
        new ControllerProtocol.RenewLease(LEASE, "worker-1", ref(refs, "worker")),
        new ControllerProtocol.WorkDone(LEASE, "worker-1", TRAINED, Duration.ofMillis(1250)),
        new ControllerProtocol.WorkDone(
            LEASE,
            "worker-2",
            new Outcome.Evaluated(
                List.of(
                    Objective.PERPLEXITY.report(99.5, 0.8), Objective.PERPLEXITY.report(1e9, 0)),
                640,
                12),
            Duration.ZERO),
        new ControllerProtocol.WorkDone(
            LEASE,
            "worker-2",
            new Outcome.Evaluated(
                List.of(Objective.PERPLEXITY.report(99.5, 0.8)), 640, 12, List.of(0.5, -0.25)),
            Duration.ZERO),
        new ControllerProtocol.WorkDone(
            LEASE, "worker-2", Outcome.Evaluated.of(List.of(REPORT)), Duration.ZERO),
        new ControllerProtocol.WorkDone(
            LEASE, "worker-2", Outcome.Evaluated.of(List.of(FAILED)), Duration.ZERO),
        new ControllerProtocol.WorkDone(
            LEASE,
            "worker-2",
            Outcome.Evaluated.of(List.of(FAILED.timedOut(Duration.ofSeconds(2)))),
            Duration.ZERO),
        new ControllerProtocol.ReachedRung(LEASE, "worker-2", 1, REPORT, ref(refs, "worker")),
        new ControllerProtocol.WorkFailed(LEASE, "worker-1", "out of memory", false),
        new ControllerProtocol.WorkFailed(LEASE, "worker-1", "out of memory", true),
        new WorkerProtocol.LeaseGranted(
            new Lease(
                LEASE,
                Duration.ofSeconds(30),
                new Work.TrainShared(List.of(SMALL, CELL), CURSOR, 5f, 1_000, true),
                11,
                12)),
        new WorkerProtocol.LeaseGranted(
            new Lease(
                new LeaseId(42, 1, 7),
                Duration.ofMillis(1_500),
                new Work.Evaluate(List.of(CELL), 123_456L),
                1,
                0)),
        new WorkerProtocol.LeaseGranted(
            new Lease(
                new LeaseId(43, 1, 7),
                Duration.ofSeconds(1),
                new Work.Score(List.of(CELL, SMALL)),
                0,
                3)),
        new WorkerProtocol.LeaseGranted(
            new Lease(
                new LeaseId(44, 1, 7),
                Duration.ofSeconds(1),
                Work.TrainModel.retraining(List.of(CELL)),
                0,
                3)),
        new WorkerProtocol.LeaseGranted(
            new Lease(
                new LeaseId(45, 1, 7),
                Duration.ofSeconds(1),
                new Work.TrainModel(List.of(CELL), "finals-2-0-1", true, 1, 100, 200, 900),
                0,
                3)),
        new WorkerProtocol.LeaseRevoked(LEASE),
        new WorkerProtocol.StopEvaluation(LEASE),
        new WorkerProtocol.EndLease(LEASE),
        new ControllerProtocol.StepsTaken(
            LEASE,
            "worker-2",
            new StepTally(
                700, 40, 25_600, 3.5, 0.004, Duration.ofMillis(800), Duration.ofMillis(210)),
            ref(refs, "worker")),
        new ControllerProtocol.WorkDone(
            LEASE, "worker-2", Outcome.Evaluated.of(List.of(REPORT)).leaving(300), Duration.ZERO),
        new WorkerProtocol.WorkerRejected("another corpus"),
        new WorkerProtocol.SearchEnded(),
        new WorkerProtocol.Dismissed(),
        new ControllerProtocol.GetStatus(ref(refs, "terminal")),
        new ControllerProtocol.StopSearch("interrupted"),
        new ControllerProtocol.Status(
            new Standing(
                3,
                15,
                "shared",
                20,
                240,
                4.5,
                10_000,
                Objectives.PERPLEXITY,
                Report.NamedNumber.all(
                    new TreeMap<>(
                        Map.of(
                            "mean_perplexity",
                            Double.NaN,
                            "best_perplexity",
                            Double.NaN,
                            "mean_reward",
                            Double.NaN,
                            "baseline",
                            0.8,
                            "mean_entropy",
                            Double.NaN,
                            "reconstruction_loss",
                            1.25,
                            "buffer_size",
                            2_000)))),
            List.of(
                new WorkerStatus(
                    "worker-1",
                    "cpu",
                    Optional.of(new WorkerStatus.HeldLease(LEASE, "train-shared")),
                    123,
                    ""),
                new WorkerStatus("worker-2", "gpu:0", Optional.empty(), 0, "paused")),
            "not renewed",
            0,
            0,
            false),
        new ControllerProtocol.Status(
            new Standing(
                1,
                2,
                "shared",
                0,
                1,
                1,
                0,
                Objectives.PERPLEXITY,
                Report.NamedNumber.all(
                    new TreeMap<>(
                        Map.of(
                            "mean_perplexity",
                            1.0,
                            "best_perplexity",
                            1.0,
                            "mean_reward",
                            1.0,
                            "baseline",
                            1.0,
                            "mean_entropy",
                            1.0,
                            "buffer_size",
                            0)))),
            List.of(),
            "disk full",
            70,
            90,
            true,
            Optional.of(new Limit(Limit.Cause.SLOWEST_WORKER, 0.25)),
            0),
        new ControllerProtocol.PauseSearch(),
        new ControllerProtocol.ContinueSearch(),
        new ControllerProtocol.ExpectNodes(List.of("a", "b"), 0),
        new HostProtocol.Remove("lstm", ref(refs, "terminal")),
        new HostProtocol.GetStage("lstm-1", ref(refs, "node")),
        new HostProtocol.StageOfRun("lstm-1", SearchStage.STOPPED),
        new HostProtocol.Enlist(
            NODE, "lstm-3", 1_000_000, "no corpus", Optional.empty(), ref(refs, "node"), ""),
        new HostProtocol.Enlist(NODE, "lstm-3", 0, "", Optional.of(LOAD), ref(refs, "node"), ""),
        new HostProtocol.Submit("lstm", "nas.run.seed = 3", 2, 3, "ada", ref(refs, "terminal")),
        new HostProtocol.Pause("lstm", ref(refs, "terminal")),
        new HostProtocol.Continue("lstm", ref(refs, "terminal")),
        new HostProtocol.Amend("lstm", "a", "b", ref(refs, "terminal")),
        new HostProtocol.Stop("lstm", "enough", ref(refs, "terminal")),
        new HostProtocol.Prioritize("lstm", -1, ref(refs, "terminal")),
        new HostProtocol.Weigh("lstm", 3, ref(refs, "terminal")),
        new HostProtocol.DrainNode("gpu-box", ref(refs, "terminal")),
        new HostProtocol.GetOverview(ref(refs, "terminal")),
        new HostProtocol.Answered(true, "paused"),
        new HostProtocol.Overview(
            List.of(
                new HostProtocol.SearchStatus(
                    "lstm",
                    SearchStage.BROKEN,
                    2,
                    4,
                    "no space left",
                    Optional.empty(),
                    90.5,
                    Double.NaN,
                    "",
                    false)),
            List.of(
                new NodeStatus(
                    NODE.name(),
                    NODE.address(),
                    NODE.devices(),
                    List.of("worker"),
                    "up",
                    true,
                    1234.5,
                    "lstm",
                    true,
                    "",
                    Optional.empty(),
                    0))),
        new NodeProtocol.Unassigned(),
        new NodeProtocol.Drain(),
        new NodeProtocol.Assigned(
            "lstm-3",
            "lstm",
            "nas.run.seed = 3",
            ref(refs, "controller"),
            new WeightsAddress("10.0.0.7", 40123, "0f1e"),
            "run-1"),
        new NodeProtocol.KeepTrials(),
        new ControllerProtocol.ReserveTasks(List.of(new Claim(7, "worker-1"))),
        new HostProtocol.StoreLog(
            "worker", List.of(new HostProtocol.LogLine("lstm", "{}")), ref(refs, "node")));
  }

  // deserialization does not check the message type of an actor reference either
  @SuppressWarnings("unchecked")
  private static <T> ActorRef<T> ref(Function<String, ActorRef<?>> refs, String name) {
    return (ActorRef<T>) refs.apply(name);
  }
}
