package org.actornas.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.actornas.controller.search.ControllerAction;
import org.actornas.controller.search.ControllerCore;
import org.actornas.controller.search.SearchLog;
import org.actornas.controller.strategy.Learned;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.search.SearchParts;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.WorkerAction;
import org.slf4j.helpers.NOPLogger;

/**
 * The core node of a simulated search with the paper's sizes. The controller and the store are
 * real. The store has one value in each block, but the time that it takes follows from the real
 * sizes. The policy samples at random.
 */
final class SimulatedLeader {
  static final long MILLISECOND = 1_000_000;

  /** 10 Gbit/s in each direction. */
  private static final double BYTES_PER_NANO = 1.25;

  // the times of the real policy network on one core
  private static final long SAMPLING = 3 * MILLISECOND;
  private static final long RECONSTRUCTING = 20 * MILLISECOND;
  private static final long LEARNING = 7 * MILLISECOND;
  private static final long PER_ARCHITECTURE = MILLISECOND / 5;

  private final VirtualTime time;
  private final SearchStrategy strategy;
  private final MergeCost cost;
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

  /** A finished epoch, and what limited the search at its end. */
  record Epoch(Duration took, int longestLease, Optional<Limit> limit) {}

  SimulatedLeader(VirtualTime time, SearchParts parts, SearchStrategy strategy, MergeCost cost) {
    this.time = time;
    this.strategy = strategy;
    this.cost = cost;
    this.sizes = parts.supernet().orElseThrow().blocks();
    this.policy = time.new Lane();
    this.store = time.new Lane();
    this.outgoing = time.new Link(BYTES_PER_NANO);
    this.incoming = time.new Link(BYTES_PER_NANO);
    this.weights =
        SharedWeights.of(
            sizes.keySet().stream()
                .collect(Collectors.toMap(name -> name, name -> new BlockSize(1, 1))),
            WeightsSnapshot.untrained(
                sizes.keySet().stream()
                    .map(name -> new BlockValue(name, 0, new float[1]))
                    .toList()),
            new StalenessScaling(0));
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

  List<Epoch> epochs() {
    return epochs;
  }

  /** Delivers a message to the controller. */
  void tell(Consumer<ControllerCore<Consumer<WorkerProtocol>>> message) {
    message.accept(controller);
    controller.actions().forEach(this::act);
  }

  private void afterPolicy(long nanos, Consumer<ControllerCore<Consumer<WorkerProtocol>>> answer) {
    policy.work(nanos, () -> tell(answer));
  }

  private void atOnce(Consumer<ControllerCore<Consumer<WorkerProtocol>>> answer) {
    time.after(0, () -> tell(answer));
  }

  private void act(ControllerAction<Consumer<WorkerProtocol>> action) {
    if (action instanceof ControllerAction.Tell<Consumer<WorkerProtocol>> tell) {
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
      epochs.add(new Epoch(record.took(), longestLease, controller.status().limit()));
      longestLease = 0;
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

  private long count(Collection<BlockName> blocks) {
    return blocks.stream().mapToLong(name -> Objects.requireNonNull(sizes.get(name)).size()).sum();
  }

  private void merge() {
    var unused = weights.mergeRound();
    store.work((long) (cost.merging() * (double) count(inRound)), () -> {});
    inRound.clear();
  }

  void pull(WorkerAction.Pull pull, Consumer<WeightsProtocol.Answer> answer) {
    store.work(
        0,
        () -> {
          List<BlockValue> changed = weights.changedSince(pull.known());
          WeightsProtocol.Pulled pulled =
              new WeightsProtocol.Pulled(pull.request(), changed, weights.version());
          long bytes = Float.BYTES * count(changed.stream().map(BlockValue::name).toList());
          // a merge may have begun in the meantime, and the answer waits for it
          store.work(0, () -> outgoing.send(bytes, () -> answer.accept(pulled)));
        });
  }

  void push(WorkerAction.Push push, Consumer<WeightsProtocol.Answer> answer) {
    Engine.Training training = push.training();
    List<BlockName> blocks = training.deltas().stream().map(BlockDelta::name).toList();
    long values = count(blocks);
    longestLease = Math.max(longestLease, training.outcome().minibatches());
    Runnable applied =
        () -> {
          WeightsProtocol.Pushed pushed = weights.push(UnansweredPush.of(push.taskId(), training));
          inRound.addAll(training.inRound() ? blocks : List.of());
          answer.accept(
              new WeightsProtocol.Pushed(
                  push.request(),
                  false,
                  pushed.versions(),
                  pushed.outcome(),
                  pushed.storeVersion()));
        };
    incoming.send(
        values * (training.inRound() ? Short.BYTES : Float.BYTES),
        () ->
            store.work(
                (long) ((double) values * (training.inRound() ? cost.summing() : cost.adding())),
                applied));
  }
}
