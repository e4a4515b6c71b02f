package org.actornas.benchmarks.workers;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.Spread;
import org.actornas.benchmarks.harness.Unanswered;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.transfer.Compression;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.weights.block.SharedWeights;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Replica;

/**
 * The times that the real store and a worker's real {@link Compression} take on this machine, in
 * nanoseconds per weight.
 *
 * @param adding the store adds a single worker's delta to the weights
 * @param summing the store adds a compressed delta to the sum of a round
 * @param merging the store applies a round, and compresses its change
 * @param packing a worker compresses a delta
 * @param unpacking a worker applies a compressed change
 * @param drawing a worker computes untrained weights
 */
record MergeCost(
    double adding,
    double summing,
    double merging,
    double packing,
    double unpacking,
    double drawing) {
  private static final int BLOCKS = 16;
  private static final BlockSize SIZE = new BlockSize(1000, 2000);
  private static final int ROUNDS = 15;

  /** Times blocks of the paper's size. */
  static MergeCost measure() {
    SplittableRandom random = new SplittableRandom(1);
    float[] values = new float[SIZE.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) random.nextGaussian() / 100;
    }
    List<BlockName> names =
        IntStream.range(0, BLOCKS).mapToObj(block -> new BlockName("block-" + block)).toList();
    EqualBlocks net = new EqualBlocks(names, SIZE);
    Map<BlockName, Long> nothing = new Replica().known(names);
    WeightsProtocol.Pull pull = Unanswered.pull(nothing);
    double[][] times = new double[6][ROUNDS];
    SharedWeights store = net.store();
    Compression worker = new Compression(net);
    var unused = worker.received(pull, store.pull(worker.sent(pull)));
    float[] delta = Bfloat16.pack(values);
    for (int round = 0; round < ROUNDS; round++) {
      WeightsProtocol.Push own = push(store, 2 * round, delta, true);
      times[3][round] = perWeight(() -> worker.sent(own));
      WeightsProtocol.Push first = worker.sent(own);
      WeightsProtocol.Push second = worker.sent(push(store, 2 * round + 1, delta, true));
      double ofFirst = perWeight(() -> store.push(first));
      times[1][round] = perWeight(() -> store.push(second));
      // the first push of a round also creates the sums, which happens once per round
      times[2][round] = perWeight(store::mergeRound) + ofFirst - times[1][round];
      times[4][round] = perWeight(() -> worker.received(pull, store.pull(worker.sent(pull))));
    }
    for (int round = 0; round < ROUNDS; round++) {
      WeightsProtocol.Push alone = push(store, 2 * ROUNDS + round, values, false);
      times[0][round] = perWeight(() -> store.push(alone));
      times[5][round] = perWeight(() -> names.parallelStream().map(net::initialValue).toList());
    }
    double[] medians =
        IntStream.range(0, 6).mapToDouble(i -> Spread.of(times[i]).median()).toArray();
    return new MergeCost(medians[0], medians[1], medians[2], medians[3], medians[4], medians[5]);
  }

  private static WeightsProtocol.Push push(
      SharedWeights store, int task, float[] values, boolean inRound) {
    List<BlockDelta> deltas =
        store.snapshot().blocks().stream()
            .map(block -> new BlockDelta(block.name(), block.version(), values.clone()))
            .toList();
    Outcome.Trained outcome =
        new Outcome.Trained(5, 20, 0, new StreamCursor(task, 0, new float[0]));
    return Unanswered.push(task, new Engine.Training(outcome, deltas, List.of(), inRound), inRound);
  }

  private static double perWeight(Supplier<?> work) {
    long begun = System.nanoTime();
    var unused = work.get();
    return (double) (System.nanoTime() - begun) / BLOCKS / SIZE.size();
  }
}
