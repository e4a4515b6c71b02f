package org.actornas.buffer;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.List;
import org.actornas.buffer.state.BufferState;
import org.actornas.protocol.BufferProtocol;
import org.actornas.protocol.BufferProtocol.Sample;
import org.actornas.protocol.BufferProtocol.Sampled;
import org.actornas.protocol.BufferProtocol.Store;
import org.actornas.protocol.BufferProtocol.Stored;
import org.actornas.protocol.BufferProtocol.TakeSnapshot;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;

/**
 * Stores architectures that the controller has sampled. The controller learns to reconstruct them,
 * so that it does not forget its earlier choices.
 */
public final class MemoryBuffer extends AbstractBehavior<BufferProtocol> {
  private BufferState state;

  /** The architectures that were sampled since the last ones were stored. */
  private long handedOut;

  private MemoryBuffer(ActorContext<BufferProtocol> context, BufferState state) {
    super(context);
    this.state = state;
  }

  /** Creates the buffer's actor. */
  public static Behavior<BufferProtocol> create(BufferState state) {
    return Behaviors.setup(context -> new MemoryBuffer(context, state));
  }

  @Override
  public Receive<BufferProtocol> createReceive() {
    return newReceiveBuilder()
        .onMessage(Store.class, this::onStore)
        .onMessage(Sample.class, this::onSample)
        .onMessage(TakeSnapshot.class, this::onTakeSnapshot)
        .build();
  }

  private Behavior<BufferProtocol> onStore(Store command) {
    int before = state.size();
    state = state.store(command.epoch(), command.architectures());
    int added = state.size() - before;
    int replaced = command.architectures().size() - added;
    if (added > 0) {
      LogEvent.BUFFER_STORED.log(getContext().getLog(), command.epoch(), added, state.size());
    }
    if (replaced > 0) {
      LogEvent.BUFFER_REPLACED.log(getContext().getLog(), command.epoch(), replaced, state.size());
    }
    LogEvent.BUFFER_UPDATED.log(
        getContext().getLog(), command.epoch(), added, replaced, handedOut, state.size());
    handedOut = 0;
    command.replyTo().tell(new Stored(state.size()));
    return this;
  }

  private Behavior<BufferProtocol> onSample(Sample command) {
    List<Architecture> sample = state.sample(command.counter(), command.count());
    handedOut += sample.size();
    command.replyTo().tell(new Sampled(sample));
    return this;
  }

  private Behavior<BufferProtocol> onTakeSnapshot(TakeSnapshot command) {
    command.replyTo().tell(state.snapshot());
    return this;
  }
}
