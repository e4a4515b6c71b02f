package org.actornas.benchmarks;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.worker.engine.Engine;

/** Builds pushes for a store that is called directly, and so sends no answer. */
final class UnansweredPush {
  /** An address that is never used. Creating it needs an actor system, but using it does not. */
  private static final ActorRef<WeightsProtocol.Answer> NOBODY = nobody();

  private UnansweredPush() {}

  private static ActorRef<WeightsProtocol.Answer> nobody() {
    ActorSystem<Object> system =
        ActorSystem.create(Behaviors.empty(), "nobody", ProductSettings.akka());
    system.terminate();
    return system.ignoreRef();
  }

  static WeightsProtocol.Push of(long task, Engine.Training training) {
    return new WeightsProtocol.Push(
        0,
        new WeightsProtocol.Source(task, "worker", training.inRound()),
        training.deltas(),
        training.advanced(),
        training.outcome(),
        NOBODY);
  }
}
