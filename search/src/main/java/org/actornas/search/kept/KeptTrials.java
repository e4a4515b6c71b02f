package org.actornas.search.kept;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.search.problem.OutOfMemoryEnd;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeResources;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;

/**
 * The trials of a node that outlive a planned restart of their leader. A worker node starts its
 * actors anew when its core node ends, so this object belongs to the process. Thread-safe.
 */
public final class KeptTrials implements AutoCloseable {
  private final NativeResources threads = new NativeResources(OutOfMemoryEnd.ofThisProcess());
  private final Map<Integer, KeptEngine> engines = new HashMap<>();

  /** The search that this node has prepared last. */
  private String identity = "";

  private String config = "";
  private long opened;

  /** Ends the kept trials, unless the node prepares for their search again. Blocks. */
  public void prepare(NodeProtocol.Assigned search) {
    boolean isOther;
    synchronized (this) {
      isOther = !identity.equals(search.identity()) || !config.equals(search.config());
      identity = search.identity();
      config = search.config();
    }
    if (isOther) {
      close();
    }
  }

  /** Lets the running trials go on when their workers end. */
  public synchronized void keep() {
    engines.values().forEach(KeptEngine::keep);
  }

  /** The identity of the search whose trials are kept. */
  public synchronized Optional<String> search() {
    return Optional.of(identity)
        .filter(any -> engines.values().stream().anyMatch(KeptEngine::isKept));
  }

  /** Opens the engine of a worker that runs a program. */
  public Engine engine(int worker, Workload workload, Workload.Seat seat) {
    return new Engine() {
      private Optional<KeptEngine> own = Optional.empty();

      @Override
      public Outcome.Evaluated evaluate(
          Work.Evaluate work, long weightsVersion, Listener listener) {
        KeptEngine engine =
            own.filter(one -> !one.isKept()).orElseGet(() -> take(worker, work, workload, seat));
        own = Optional.of(engine);
        return engine.evaluate(work, seat, listener);
      }

      @Override
      public void install(List<BlockValue> blocks) {
        // a program has no shared weights
      }

      @Override
      public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
        throw new UnsupportedOperationException("a program does not train shared weights");
      }

      @Override
      public void close() {
        own.filter(one -> !one.isKept()).ifPresent(KeptEngine::close);
      }
    };
  }

  /**
   * Returns the engine that keeps a trial, or else a new one, which needs the device for itself.
   */
  private KeptEngine take(int worker, Work.Evaluate work, Workload workload, Workload.Seat seat) {
    KeptEngine next;
    KeptEngine former;
    synchronized (this) {
      former = engines.get(worker);
      if (former != null && former.keeps(work)) {
        return former;
      }
      next =
          new KeptEngine(
              workload, seat, open -> threads.open("trials-" + ++opened, Device.CPU, open));
      engines.put(worker, next);
    }
    if (former != null && former.isKept()) {
      former.close();
    }
    return next;
  }

  /** Ends the kept trials. Blocks. */
  @Override
  public void close() {
    List<KeptEngine> kept;
    synchronized (this) {
      kept = engines.values().stream().filter(KeptEngine::isKept).toList();
      engines.values().removeAll(kept);
    }
    kept.forEach(KeptEngine::close);
  }
}
