package org.actornas.benchmarks.harness;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Map;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.BlockName;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.WorkerAction;

/** Builds requests for a store that is called directly, and so sends no answer. */
public final class Unanswered {
  /** An address that is never used. Creating it needs an actor system, but using it does not. */
  private static final ActorRef<WeightsProtocol.Answer> NOBODY = nobody();

  private Unanswered() {}

  private static ActorRef<WeightsProtocol.Answer> nobody() {
    ActorSystem<Object> system =
        ActorSystem.create(Behaviors.empty(), "nobody", ProductSettings.akka());
    system.terminate();
    return system.ignoreRef();
  }

  public static WeightsProtocol.Pull pull(Map<BlockName, Long> known) {
    return new WeightsProtocol.Pull(0, known, NOBODY);
  }

  public static WeightsProtocol.Pull pull(WorkerAction.Pull pull) {
    return new WeightsProtocol.Pull(pull.request(), pull.known(), pull.cursor(), NOBODY);
  }

  public static WeightsProtocol.Average average(WorkerAction.Average own) {
    return new WeightsProtocol.Average(own.request(), own.meeting(), own.deltas(), NOBODY);
  }

  public static WeightsProtocol.Push push(WorkerAction.Push push) {
    return push(push.request(), push.source(), push.training());
  }

  public static WeightsProtocol.Push push(long task, Engine.Training training, boolean compressed) {
    return push(
        0, new WeightsProtocol.Source(task, "worker", training.inRound(), compressed), training);
  }

  private static WeightsProtocol.Push push(
      long request, WeightsProtocol.Source source, Engine.Training training) {
    return new WeightsProtocol.Push(
        request, source, training.deltas(), training.advanced(), training.outcome(), NOBODY);
  }
}
