package org.actornas.benchmarks.workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.buffer.state.BufferState;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.core.ControllerCore;
import org.actornas.controller.core.SearchLog;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.search.problem.SearchParts;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.weights.block.AllReduce;
import org.actornas.weights.block.SharedWeights;
import org.slf4j.helpers.NOPLogger;

/**
 * The core node of a simulated search. The controller, the strategy, the buffer and the store are
 * real, and take as much virtual time as they compute. Checkpoints are free.
 */
final class SimulatedLeader {
  private final VirtualTime time;
  private final SearchStrategy strategy;
  private final ControllerCore<Consumer<WorkerProtocol>> controller;
  private final SharedWeights weights;
  private final Map<WeightsProtocol.Meeting, Consumer<WeightsProtocol.Answer>> meeting =
      new HashMap<>();
  private final AllReduce allReduce = new AllReduce(this::answer);
  private final VirtualTime.Lane policy;
  private final VirtualTime.Lane store;
  private final VirtualTime.Link outgoing;
  private final VirtualTime.Link incoming;
  private final List<Duration> epochs = new ArrayList<>();
  private BufferState buffer;
  private Optional<ControllerAction.End<?>> end = Optional.empty();

  /**
   * @param megabits the rate of the core node's link in each direction
   */
  SimulatedLeader(VirtualTime time, SearchParts parts, SearchStrategy strategy, int megabits) {
    this.time = time;
    this.strategy = strategy;
    this.policy = time.new Lane();
    this.store = time.new Lane();
    this.outgoing = time.new Link(megabits / 8e3);
    this.incoming = time.new Link(megabits / 8e3);
    this.weights = parts.weights(Optional.empty());
    this.buffer = BufferState.empty(parts.config().search().memory().capacity(), parts.random());
    this.controller =
        new ControllerCore<>(
            parts.controllerSettings(),
            1,
            Optional.empty(),
            List.of(),
            new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
            time.now());
    tell(core -> {});
  }

  /** The duration of each finished epoch. */
  List<Duration> epochs() {
    return epochs;
  }

  Optional<ControllerAction.End<?>> end() {
    return end;
  }

  /** Delivers a message to the controller. */
  void tell(Consumer<ControllerCore<Consumer<WorkerProtocol>>> message) {
    message.accept(controller);
    controller.actions().forEach(this::act);
  }

  private void atOnce(Consumer<ControllerCore<Consumer<WorkerProtocol>>> answer) {
    time.after(0, () -> tell(answer));
  }

  private void act(ControllerAction<Consumer<WorkerProtocol>> action) {
    if (action instanceof ControllerAction.Tell<Consumer<WorkerProtocol>> tell) {
      tell.worker().accept(tell.message());
    } else if (action instanceof ControllerAction.Draw<Consumer<WorkerProtocol>> draw) {
      policy.compute(
          () -> draw.from(strategy),
          drawn -> tell(core -> core.onDrawn(drawn, strategy.version(), time.now())));
    } else if (action instanceof ControllerAction.Prepare<Consumer<WorkerProtocol>> prepare) {
      policy.compute(() -> strategy.prepare(prepare.remembered()));
    } else if (action instanceof ControllerAction.Learn<Consumer<WorkerProtocol>> learn) {
      policy.compute(
          () -> strategy.learn(learn.results(), learn.remembered()),
          learned -> tell(core -> core.onLearned(learned, time.now())));
    } else if (action instanceof ControllerAction.Store<Consumer<WorkerProtocol>> stored) {
      buffer = buffer.store(stored.epoch(), stored.cells());
      atOnce(core -> core.onStored(buffer.size(), time.now()));
    } else if (action instanceof ControllerAction.Remember<Consumer<WorkerProtocol>> remember) {
      atOnce(
          core ->
              core.onRemembered(buffer.sample(remember.counter(), remember.count()), time.now()));
    } else if (action instanceof ControllerAction.MergeRound<Consumer<WorkerProtocol>>) {
      store.compute(weights::mergeRound, merged -> {});
    } else if (action instanceof ControllerAction.Wake<Consumer<WorkerProtocol>> wake) {
      time.after(wake.delay().toNanos(), () -> tell(core -> core.onTick(time.now())));
    } else if (action instanceof ControllerAction.Save<Consumer<WorkerProtocol>>) {
      atOnce(core -> core.onSaved(time.now()));
    } else if (action instanceof ControllerAction.RecordEpoch<Consumer<WorkerProtocol>> record) {
      epochs.add(record.took());
    } else if (action instanceof ControllerAction.End<Consumer<WorkerProtocol>> ended) {
      end = Optional.of(ended);
    }
  }

  void pull(WeightsProtocol.Pull pull, Consumer<WeightsProtocol.Pulled> answer) {
    store.compute(
        () -> weights.pull(pull),
        pulled -> {
          long whole = pulled.changed().stream().mapToLong(block -> block.values().length).sum();
          outgoing.send(Float.BYTES * whole + bytes(pulled.changes()), () -> answer.accept(pulled));
        });
  }

  void push(WeightsProtocol.Push push, Consumer<WeightsProtocol.Pushed> answer) {
    incoming.send(bytes(push.deltas()), () -> store.compute(() -> weights.push(push), answer));
  }

  void average(WeightsProtocol.Average request, Consumer<WeightsProtocol.Answer> answer) {
    meeting.put(request.meeting(), answer);
    incoming.send(bytes(request.deltas()), () -> store.compute(() -> allReduce.take(request)));
  }

  /** The answer leaves when the store has finished the mean, whose time is not known yet. */
  private void answer(WeightsProtocol.Average request, WeightsProtocol.Answer answer) {
    Consumer<WeightsProtocol.Answer> worker =
        Objects.requireNonNull(meeting.remove(request.meeting()));
    time.after(
        0,
        () ->
            store.work(
                0, () -> outgoing.send(bytes(request.deltas()), () -> worker.accept(answer))));
  }

  private static long bytes(List<BlockDelta> deltas) {
    return Float.BYTES * deltas.stream().mapToLong(delta -> delta.values().length).sum();
  }
}
