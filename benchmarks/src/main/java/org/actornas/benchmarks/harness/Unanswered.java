package org.actornas.benchmarks.harness;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.worker.engine.Engine;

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

  public static WeightsProtocol.Average average(
      WeightsProtocol.Meeting meeting, List<BlockDelta> deltas) {
    return new WeightsProtocol.Average(0, meeting, deltas, NOBODY);
  }

  public static WeightsProtocol.Push push(long task, Engine.Training training, boolean compressed) {
    return new WeightsProtocol.Push(
        0,
        new WeightsProtocol.Source(task, "worker", training.inRound(), compressed),
        training.deltas(),
        training.advanced(),
        training.outcome(),
        NOBODY);
  }
}
