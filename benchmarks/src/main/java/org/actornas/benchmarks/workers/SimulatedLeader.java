package org.actornas.benchmarks.workers;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.core.ControllerCore;
import org.actornas.controller.core.SearchLog;
import org.actornas.controller.strategy.Learned;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.transfer.WeightsServer;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Int4Quantizer;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.search.problem.SearchParts;
import org.actornas.weights.block.SharedWeights;
import org.slf4j.helpers.NOPLogger;

/**
 * The core node of a simulated search. The controller and the store are real. The store has one
 * value in each block, but the time that it takes follows from the real sizes. The policy samples
 * at random.
 */
final class SimulatedLeader {
  static final long MILLISECOND = 1_000_000;

  // the times of the real policy network on one core
  private static final long SAMPLING = 3 * MILLISECOND;
  private static final long RECONSTRUCTING = 20 * MILLISECOND;
  private static final long LEARNING = 7 * MILLISECOND;
  private static final long PER_ARCHITECTURE = MILLISECOND / 5;

  private final VirtualTime time;
  private final SearchStrategy strategy;
  private final SimulatedHardware hardware;
  private final EqualBlocks tiny;
  private final Map<BlockName, BlockSize> sizes;
  private final ControllerCore<Consumer<WorkerProtocol>> controller;
  private final SharedWeights weights;
  private final VirtualTime.Lane policy;
  private final VirtualTime.Lane store;
  private final VirtualTime.Link outgoing;
  private final VirtualTime.Link incoming;
  private final Set<BlockName> inRound = new HashSet<>();
  private final List<Epoch> epochs = new ArrayList<>();
  private long policyVersion;
  private boolean isPrepared;
  private int bufferSize;
  private int longestLease;
  private int pushes;
  private final Deque<Runnable> unread = new ArrayDeque<>();
  private int beingRead;
  private final Set<Consumer<WorkerProtocol>> used = new HashSet<>();

  /** A finished epoch, with the number of workers that got a task. */
  record Epoch(Duration took, int longestLease, int pushes, int workers) {}

  SimulatedLeader(
      VirtualTime time, SearchParts parts, SearchStrategy strategy, SimulatedHardware hardware) {
    this.time = time;
    this.strategy = strategy;
    this.hardware = hardware;
    this.sizes = parts.supernet().orElseThrow().blocks();
    this.policy = time.new Lane();
    this.store = time.new Lane();
    this.outgoing = time.new Link(hardware.bytesPerNano());
    this.incoming = time.new Link(hardware.bytesPerNano());
    this.tiny = new EqualBlocks(sizes.keySet(), new BlockSize(1, 1));
    this.weights = tiny.store();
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

  /** The blocks of the store. */
  EqualBlocks tiny() {
    return tiny;
  }

  List<Epoch> epochs() {
    return epochs;
  }

  /** Delivers a message to the controller. */
  void tell(Consumer<ControllerCore<Consumer<WorkerProtocol>>> message) {
    message.accept(controller);
    controller.actions().forEach(this::act);
  }

  private void afterPolicy(long nanos, Consumer<ControllerCore<Consumer<WorkerProtocol>>> answer) {
    policy.work(hardware.hasPolicy() ? nanos : 0, () -> tell(answer));
  }

  private void atOnce(Consumer<ControllerCore<Consumer<WorkerProtocol>>> answer) {
    time.after(0, () -> tell(answer));
  }

  private void act(ControllerAction<Consumer<WorkerProtocol>> action) {
    if (action instanceof ControllerAction.Tell<Consumer<WorkerProtocol>> tell) {
      used.add(tell.worker());
      tell.worker().accept(tell.message());
    } else if (action instanceof ControllerAction.Draw<Consumer<WorkerProtocol>> draw) {
      afterPolicy(
          SAMPLING + PER_ARCHITECTURE * draw.count(),
          core -> core.onDrawn(draw.from(strategy), policyVersion, time.now()));
    } else if (action instanceof ControllerAction.Prepare<Consumer<WorkerProtocol>>) {
      isPrepared = true;
      policy.work(RECONSTRUCTING, () -> {});
    } else if (action instanceof ControllerAction.Learn<Consumer<WorkerProtocol>> learn) {
      learn(learn);
    } else if (action instanceof ControllerAction.Store<Consumer<WorkerProtocol>> stored) {
      bufferSize += stored.cells().size();
      atOnce(core -> core.onStored(bufferSize, time.now()));
    } else if (action instanceof ControllerAction.Remember<Consumer<WorkerProtocol>> remember) {
      List<Architecture> cells =
          Collections.nCopies(remember.count(), strategy.propose(0, 1).get(0).architecture());
      atOnce(core -> core.onRemembered(cells, time.now()));
    } else if (action instanceof ControllerAction.MergeRound<Consumer<WorkerProtocol>>) {
      store.work(0, this::merge);
    } else if (action instanceof ControllerAction.Wake<Consumer<WorkerProtocol>> wake) {
      time.after(wake.delay().toNanos(), () -> tell(core -> core.onTick(time.now())));
    } else if (action instanceof ControllerAction.Save<Consumer<WorkerProtocol>>) {
      atOnce(core -> core.onSaved(time.now()));
    } else if (action instanceof ControllerAction.RecordEpoch<Consumer<WorkerProtocol>> record) {
      epochs.add(new Epoch(record.took(), longestLease, pushes, used.size()));
      longestLease = 0;
      pushes = 0;
      used.clear();
    } else if (action instanceof ControllerAction.End<Consumer<WorkerProtocol>> end) {
      throw new IllegalStateException("The search has ended: " + end.how());
    }
  }

  private void learn(ControllerAction.Learn<Consumer<WorkerProtocol>> learn) {
    long reconstructing = isPrepared || learn.remembered().isEmpty() ? 0 : RECONSTRUCTING;
    isPrepared = false;
    policyVersion++;
    PolicyUpdate update =
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 0, OptionalDouble.empty(), 1, 1);
    afterPolicy(
        reconstructing + LEARNING + PER_ARCHITECTURE * learn.results().architectures().size(),
        core -> core.onLearned(new Learned(update, 1), time.now()));
  }

  /** The number of weights that these blocks really have. */
  long count(Collection<BlockName> blocks) {
    return blocks.stream().mapToLong(name -> Objects.requireNonNull(sizes.get(name)).size()).sum();
  }

  private void merge() {
    var unused = weights.mergeRound();
    store.work((long) (hardware.cost().merging() * (double) count(inRound)), () -> {});
    inRound.clear();
  }

  /** The real size of some deltas. */
  private long bytes(List<BlockDelta> deltas, int perUncompressed) {
    return deltas.stream()
        .mapToLong(
            delta -> {
              BlockSize size = Objects.requireNonNull(sizes.get(delta.name()));
              return delta.compressed()
                  ? Float.BYTES * new Int4Quantizer(size.rowLength()).packedLength(size.size())
                  : (long) perUncompressed * size.size();
            })
        .sum();
  }

  void pull(WeightsProtocol.Pull pull, Consumer<WeightsProtocol.Pulled> answer) {
    store.work(
        0,
        () -> {
          WeightsProtocol.Pulled pulled = weights.pull(pull);
          long bytes =
              Float.BYTES * count(pulled.changed().stream().map(BlockValue::name).toList())
                  + bytes(pulled.changes(), 0);
          // a merge may have begun in the meantime, and the answer waits for it
          store.work(0, () -> outgoing.send(bytes, () -> answer.accept(pulled)));
        });
  }

  void push(WeightsProtocol.Push push, Consumer<WeightsProtocol.Pushed> answer) {
    List<BlockName> blocks = push.deltas().stream().map(BlockDelta::name).toList();
    boolean isOfRound = push.source().inRound();
    longestLease = Math.max(longestLease, push.outcome().minibatches());
    pushes++;
    double cost = isOfRound ? hardware.cost().summing() : hardware.cost().adding();
    Runnable applied =
        () -> {
          inRound.addAll(isOfRound ? blocks : List.of());
          answer.accept(weights.push(push));
          beingRead--;
          readPushes();
        };
    unread.add(
        () ->
            incoming.send(
                bytes(push.deltas(), isOfRound ? Short.BYTES : Float.BYTES),
                () -> store.work((long) (cost * (double) count(blocks)), applied)));
    readPushes();
  }

  private void readPushes() {
    for (; beingRead < WeightsServer.PUSHES_AT_ONCE && !unread.isEmpty(); beingRead++) {
      unread.remove().run();
    }
  }
}
