package org.actornas.benchmarks;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.controller.search.SearchSettings;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.model.RecurrentSupernet;
import org.actornas.search.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.weights.block.BlockState;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.engine.Engine;

/**
 * Measures the perplexity that results when several equally fast workers train the shared weights.
 * In total, the workers train on as many minibatches as a search with the preset {@code demo}.
 *
 * <p>One engine computes the leases of all workers in turn, so the result is deterministic. The
 * effect is the same as if the workers trained at the same time. Each lease starts from the weights
 * that resulted from its worker's previous push. Deltas are merged as in the store.
 */
final class WorkersProcess {
  private static final int CELLS = 40;
  private static final int MINIBATCHES = 60;

  /**
   * A block of the weights.
   *
   * @param recent the block's value after each worker's latest push, newest first
   */
  private record Block(BlockState state, Deque<BlockValue> recent) {}

  private final SearchParts parts;
  private final SearchSettings settings;
  private final SearchStrategy strategy;
  private final Engine engine;
  private final StreamCursor[] cursors;
  private final StalenessScaling scaling;
  private final Map<BlockName, Block> blocks = new LinkedHashMap<>();
  private int turn;

  private WorkersProcess(SearchParts parts, SearchStrategy strategy, Engine engine, int workers) {
    this.parts = parts;
    this.settings = parts.config().search();
    this.strategy = strategy;
    this.engine = engine;
    this.scaling = new StalenessScaling(parts.config().stalenessExponent());
    this.cursors =
        IntStream.range(0, workers)
            .mapToObj(worker -> cursor(worker, workers))
            .toArray(StreamCursor[]::new);
    Map<BlockName, BlockSize> sizes = parts.supernet().orElseThrow().blocks();
    for (BlockValue value : ProductSettings.initialWeights(parts)) {
      BlockState state = BlockState.initial(requireNonNull(sizes.get(value.name())), value);
      blocks.put(value.name(), new Block(state, new ArrayDeque<>(List.of(value))));
    }
  }

  static List<Result> measure(int workers) throws Exception {
    SearchParts parts =
        ProductSettings.parts(
            ProductSettings.preset("demo")
                .with("run.strategy", "random")
                .with("search.minibatches-per-lease", 5)
                .resolve());
    try (SearchStrategy strategy = parts.strategy(Optional.empty());
        Engine engine = parts.engine(Device.CPU, new AtomicLong())) {
      WorkersProcess search = new WorkersProcess(parts, strategy, engine, workers);
      search.train();
      return List.of(
          Result.of("Shared training by several workers", workers + " worker(s)")
              .with("minibatches per lease", search.settings.shared().minibatchesPerLease())
              .with("learning rate", search.settings.shared().learningRate().at(1))
              .with("mean perplexity", search.meanPerplexity()));
    }
  }

  /** Returns a worker's start position. The positions are evenly spaced in the text. */
  private StreamCursor cursor(int worker, int workers) {
    RecurrentSupernet net = (RecurrentSupernet) parts.supernet().orElseThrow();
    long at = (long) net.streamLength() * worker / workers;
    int start = (int) (at / net.model().steps()) * net.model().steps();
    return new StreamCursor(worker, start, new float[0]);
  }

  private void train() {
    long step = 0;
    for (int epoch = 1; epoch <= settings.epochs(); epoch++) {
      List<Architecture> cells = sample(step, settings.shared().minibatches());
      for (int from = 0; from < cells.size(); from += settings.shared().minibatchesPerLease()) {
        int to = Math.min(from + settings.shared().minibatchesPerLease(), cells.size());
        train(cells.subList(from, to), settings.shared().learningRate().at(epoch), step + from);
      }
      step += cells.size();
    }
  }

  private List<Architecture> sample(long first, int count) {
    return strategy.propose(first, count).stream().map(SampledArchitecture::architecture).toList();
  }

  /** Runs one training lease for the next worker in round-robin order. */
  private void train(List<Architecture> cells, float learningRate, long step) {
    int worker = turn;
    turn = (turn + 1) % cursors.length;
    List<BlockValue> base =
        parts.supernet().orElseThrow().touchedBy(cells).stream()
            .map(name -> requireNonNull(blocks.get(name)).recent.getLast())
            .toList();
    engine.install(base);
    Work.TrainShared work = new Work.TrainShared(cells, cursors[worker], learningRate, step);
    Engine.Training training = engine.train(work, base, () -> {});
    cursors[worker] = training.outcome().next();
    for (BlockDelta delta : training.deltas()) {
      blocks.computeIfPresent(
          delta.name(),
          (name, block) ->
              new Block(
                  block.state.take(delta, "worker-" + worker, scaling).block(), block.recent));
    }
    for (Block block : blocks.values()) {
      block.recent.addFirst(block.state.value());
      if (block.recent.size() > cursors.length) {
        block.recent.removeLast();
      }
    }
  }

  /** The mean perplexity of freshly sampled cells on the validation split. */
  private double meanPerplexity() {
    engine.install(blocks.values().stream().map(block -> block.state.value()).toList());
    List<Architecture> cells = sample(Integer.MAX_VALUE, CELLS);
    double[] logs = new double[CELLS];
    for (int minibatch = 0; minibatch < MINIBATCHES; minibatch++) {
      List<Double> perplexities =
          engine.evaluate(new Work.Evaluate(cells, minibatch), 0, () -> {}).numbers("perplexity");
      for (int cell = 0; cell < CELLS; cell++) {
        logs[cell] += Math.log(perplexities.get(cell)) / MINIBATCHES;
      }
    }
    return IntStream.range(0, CELLS)
        .mapToDouble(cell -> Math.exp(logs[cell]))
        .average()
        .orElseThrow();
  }
}
