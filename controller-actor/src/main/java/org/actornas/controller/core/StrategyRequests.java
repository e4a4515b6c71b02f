package org.actornas.controller.core;

import java.util.List;
import java.util.Optional;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.Next;
import org.actornas.protocol.architecture.Architecture;

/**
 * The requests to the search strategy and to the memory buffer. Only one request is pending at a
 * time.
 *
 * @param <W> the type of a worker's address
 */
final class StrategyRequests<W> {
  private Optional<Next> open = Optional.empty();

  /** The number of the last update that the strategy was told to begin, or -1. */
  private long prepared = -1;

  /** The cells that the buffer has given for that update. */
  private List<Architecture> remembered = List.of();

  /** Whether a request to the strategy or the memory buffer is pending. */
  boolean isOpen() {
    return open.isPresent();
  }

  /** Opens a request. Returns the action that sends it. */
  ControllerAction<W> open(Next next, SearchSchedule schedule) {
    open = Optional.of(next);
    return switch (next) {
      case Next.Sample sample ->
          new ControllerAction.Draw<>(sample, schedule.loop().guidance(sample));
      case Next.Preparation preparation ->
          new ControllerAction.Remember<>(preparation.counter(), preparation.remembered());
      case Next.Update update -> firstStepOf(update);
      case Next.Wait _, Next.EndEpoch _, Next.Finish _ ->
          throw new IllegalArgumentException("no request to the strategy: " + next);
    };
  }

  private ControllerAction<W> firstStepOf(Next.Update update) {
    if (update.remembered() == 0) {
      return new ControllerAction.Learn<>(update.results(), List.of());
    }
    return isPrepared(update.counter())
        ? new ControllerAction.Learn<>(update.results(), remembered)
        : new ControllerAction.Remember<>(update.counter(), update.remembered());
  }

  /** Ends the open request, because it was answered. */
  <N extends Next> N close(Class<N> type) {
    Next asked = open.orElseThrow(() -> new IllegalStateException("no request is open"));
    open = Optional.empty();
    return type.cast(asked);
  }

  /**
   * Passes sampled architectures to the memory buffer. The request stays open until the buffer
   * answers.
   */
  ControllerAction<W> store(Next.Sample sample, int epoch, List<Architecture> architectures) {
    open = Optional.of(sample);
    return new ControllerAction.Store<>(epoch, architectures);
  }

  /**
   * Passes the memory buffer's sample to the strategy. An update request stays open until the
   * strategy answers.
   */
  ControllerAction<W> remembered(List<Architecture> architectures) {
    Next asked = close(Next.class);
    if (asked instanceof Next.Update update) {
      open = Optional.of(update);
      return new ControllerAction.Learn<>(update.results(), architectures);
    }
    prepared = ((Next.Preparation) asked).counter();
    remembered = architectures;
    return new ControllerAction.Prepare<>(architectures);
  }

  /** Whether the strategy has begun the update with this number. */
  boolean isPrepared(long counter) {
    return prepared == counter;
  }
}
