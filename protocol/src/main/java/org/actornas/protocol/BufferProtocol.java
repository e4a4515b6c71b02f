package org.actornas.protocol;

import akka.actor.typed.ActorRef;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.BufferSnapshot;

/**
 * Requests from the controller to the memory buffer. The two actors always run on the same node.
 */
public sealed interface BufferProtocol {

  /**
   * Stores architectures that were sampled at the end of an epoch. They are appended while there is
   * room. Once the buffer is full, each one replaces a random entry. Answered by {@link Stored}.
   */
  record Store(int epoch, List<Architecture> architectures, ActorRef<Stored> replyTo)
      implements BufferProtocol {
    public Store {
      architectures = List.copyOf(architectures);
    }
  }

  /**
   * Samples entries without replacement. Answered by {@link Sampled}. If the buffer has fewer than
   * {@code count} entries, the answer contains all of them in random order.
   *
   * @param counter a number that seeds the sampling. The same counter and the same buffer content
   *     give the same sample
   * @param count the number of entries to sample, at least 0
   */
  record Sample(long counter, int count, ActorRef<Sampled> replyTo) implements BufferProtocol {}

  /** Asks for the buffer's whole content, for a checkpoint. */
  record TakeSnapshot(ActorRef<BufferSnapshot> replyTo) implements BufferProtocol {}

  /**
   * Answer to {@link Store}.
   *
   * @param size the number of entries that the buffer has now
   */
  record Stored(int size) {}

  /** Answer to {@link Sample}. */
  record Sampled(List<Architecture> architectures) {
    public Sampled {
      architectures = List.copyOf(architectures);
    }
  }
}
