package org.actornas.weights;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.Optional;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WeightsProtocol.TakeSnapshot;
import org.actornas.protocol.log.LogEvent;
import org.actornas.weights.block.SharedWeights;

/**
 * The store of the shared weights. It handles pulls, pushes and snapshots in the order of their
 * arrival, so a pull reflects all earlier pushes. {@link SharedWeights} does the work.
 */
public final class WeightsStore extends AbstractBehavior<WeightsProtocol> {
  private final SharedWeights weights;

  private WeightsStore(ActorContext<WeightsProtocol> context, SharedWeights weights) {
    super(context);
    this.weights = weights;
  }

  /**
   * Creates the store's actor.
   *
   * @param weights the weights, which the actor takes ownership of
   */
  public static Behavior<WeightsProtocol> create(SharedWeights weights) {
    return Behaviors.setup(context -> new WeightsStore(context, weights));
  }

  @Override
  public Receive<WeightsProtocol> createReceive() {
    return newReceiveBuilder()
        .onMessage(Pull.class, this::onPull)
        .onMessage(Push.class, this::onPush)
        .onMessage(TakeSnapshot.class, this::onTakeSnapshot)
        .build();
  }

  private Behavior<WeightsProtocol> onPull(Pull pull) {
    Optional<String> fault = weights.faultOf(pull);
    if (fault.isPresent()) {
      LogEvent.WEIGHTS_PULL_REFUSED.log(getContext().getLog(), pull.replyTo().path(), fault.get());
      pull.replyTo().tell(new Rejected(pull.request(), fault.get()));
    } else {
      pull.replyTo()
          .tell(new Pulled(pull.request(), weights.changedSince(pull.known()), weights.version()));
    }
    return this;
  }

  private Behavior<WeightsProtocol> onPush(Push push) {
    Optional<String> fault = weights.faultOf(push);
    if (fault.isPresent()) {
      logIgnored(push, fault.get());
      push.replyTo().tell(new Rejected(push.request(), fault.get()));
      return this;
    }
    Pushed pushed = weights.push(push);
    if (pushed.duplicate()) {
      logIgnored(push, "the task was pushed before");
    } else {
      logPushed(push, pushed);
    }
    push.replyTo().tell(pushed);
    return this;
  }

  private Behavior<WeightsProtocol> onTakeSnapshot(TakeSnapshot command) {
    command.replyTo().tell(weights.snapshot());
    return this;
  }

  private void logIgnored(Push push, String reason) {
    LogEvent.WEIGHTS_PUSH_IGNORED.log(
        getContext().getLog(), push.taskId(), push.workerId(), reason);
  }

  private void logPushed(Push push, Pushed pushed) {
    LogEvent.WEIGHTS_PUSHED.log(
        getContext().getLog(),
        push.taskId(),
        push.workerId(),
        pushed.versions().size(),
        pushed.storeVersion());
    float smallest = pushed.shares().values().stream().min(Float::compare).orElse(1f);
    if (smallest < 1f) {
      LogEvent.WEIGHTS_SCALED.log(
          getContext().getLog(),
          push.taskId(),
          push.workerId(),
          pushed.shares().values().stream().filter(share -> share < 1f).count(),
          smallest);
    }
  }
}
