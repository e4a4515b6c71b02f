package org.actornas.benchmarks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.HalfFloats;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.engine.Engine;

/**
 * The time that the real store takes on this machine, in nanoseconds per weight.
 *
 * @param adding the time to add a single worker's delta to the weights
 * @param summing the time to add a delta to the sum of a round
 * @param merging the time to apply a round
 */
record MergeCost(double adding, double summing, double merging) {
  private static final int BLOCKS = 16;
  private static final BlockSize SIZE = new BlockSize(1000, 2000);
  private static final int ROUNDS = 7;

  /** Times the store with blocks of the paper's size. */
  static MergeCost measure() {
    SplittableRandom random = new SplittableRandom(1);
    float[] values = new float[SIZE.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) random.nextGaussian() / 100;
    }
    Map<BlockName, BlockSize> sizes = new LinkedHashMap<>();
    IntStream.range(0, BLOCKS).forEach(block -> sizes.put(new BlockName("block-" + block), SIZE));
    List<BlockValue> initial =
        sizes.keySet().stream().map(name -> new BlockValue(name, 0, values.clone())).toList();
    SharedWeights store =
        SharedWeights.of(sizes, WeightsSnapshot.untrained(initial), new StalenessScaling(0));
    double[][] times = new double[3][ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long task = 3L * round;
      times[0][round] = push(store, task, values, false);
      double first = push(store, task + 1, HalfFloats.pack(values), true);
      times[1][round] = push(store, task + 2, HalfFloats.pack(values), true);
      // the first push of a round also creates the sums, which happens once per round
      times[2][round] = perWeight(store::mergeRound) + first - times[1][round];
    }
    return new MergeCost(
        Spread.of(times[0]).median(), Spread.of(times[1]).median(), Spread.of(times[2]).median());
  }

  private static double push(SharedWeights store, long task, float[] values, boolean inRound) {
    List<BlockDelta> deltas =
        store.snapshot().blocks().stream()
            .map(block -> new BlockDelta(block.name(), block.version(), values.clone()))
            .toList();
    Outcome.Trained outcome =
        new Outcome.Trained(5, 20, 0, new StreamCursor((int) task, 0, new float[0]));
    Engine.Training training = new Engine.Training(outcome, deltas, List.of(), inRound);
    return perWeight(() -> store.push(UnansweredPush.of(task, training)));
  }

  private static double perWeight(Runnable work) {
    long begun = System.nanoTime();
    work.run();
    return (double) (System.nanoTime() - begun) / BLOCKS / SIZE.size();
  }
}
