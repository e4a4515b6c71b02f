package org.actornas.languagemodel.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.GraphMasks;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;

/**
 * The result of a fixed training step of a small shared model. A device that works gives the result
 * of the CPU.
 *
 * @param changes how the step has changed each block, which is a multiple of its gradient. The list
 *     also has what only GPUs compute in a search: the packed changes, and a mask of the graph
 */
public record ProbeStep(double loss, List<float[]> changes, double tokensPerSecond) {
  private static final int BATCH = 64;
  private static final int STEPS = 20;
  private static final int TIMED_STEPS = 3;
  private static final WeightsShape SHAPE = new WeightsShape(1000, 256, 256, 5, NodeForm.HIGHWAY);

  /** Has each activation, and a node with two children. */
  private static final RecurrentCell CELL = RecurrentCell.of(0, 0, 1, 0, 2, 1, 3, 2, 0);

  /** Large, so that rounding the weights does not hide their change. */
  private static final float LEARNING_RATE = 100;

  /** Runs the step on a device. It has no dropout, because a GPU draws other masks. */
  public static ProbeStep on(SessionSettings session, LongSupplier nanoTime) {
    CounterRandom random = new CounterRandom(1);
    List<BlockValue> initial = new InitialWeights(random, 0.1f).of(SHAPE);
    List<BlockName> used = SHAPE.touchedBy(List.of(CELL));
    Minibatch text = new Minibatch(STEPS, BATCH, words(random, 0), words(random, 1));
    ModelSettings settings = new ModelSettings(SHAPE, BATCH, STEPS, Regularization.none(25, 100));
    try (SharedModel model = new SharedModel(settings, session, random)) {
      initial.forEach(block -> model.write(block.name(), block.values()));
      used.forEach(model.deltas()::mark);
      double loss = model.train(CELL, text, LEARNING_RATE, 0).loss();
      List<float[]> changes = new ArrayList<>(List.of(GraphMasks.sample(session, SHAPE, random)));
      for (BlockName block : used) {
        changes.add(unpack(model.deltas().take(block, true)));
        changes.add(model.deltas().take(block, false));
      }
      long begun = nanoTime.getAsLong();
      for (int i = 0; i < TIMED_STEPS; i++) {
        var _ = model.train(CELL, text, 0, 0);
      }
      double seconds = (nanoTime.getAsLong() - begun) / 1e9;
      return new ProbeStep(loss, changes, TIMED_STEPS * BATCH * STEPS / seconds);
    }
  }

  private static float[] unpack(float[] packed) {
    float[] values = new float[2 * packed.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = Bfloat16.at(packed, i);
    }
    return values;
  }

  private static int[] words(CounterRandom random, long counter) {
    RandomGenerator draws = random.at(Purpose.PERMUTATION, counter);
    return IntStream.range(0, BATCH * STEPS).map(i -> draws.nextInt(SHAPE.vocabulary())).toArray();
  }

  /** Returns the largest relative error of a block's gradient, in the L2 norm. It may be NaN. */
  public double gradientError(ProbeStep right) {
    double largest = 0;
    for (int block = 0; block < changes.size(); block++) {
      float[] expected = right.changes.get(block);
      double error = 0;
      double norm = 0;
      for (int i = 0; i < expected.length; i++) {
        error += Math.pow(changes.get(block)[i] - expected[i], 2);
        norm += Math.pow(expected[i], 2);
      }
      largest = Math.max(largest, Math.sqrt(error / norm));
    }
    return largest;
  }
}
