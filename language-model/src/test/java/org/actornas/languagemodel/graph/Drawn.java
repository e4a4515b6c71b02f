package org.actornas.languagemodel.graph;

import java.util.random.RandomGenerator;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.tensorflow.Compile;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;

/** Cells, weights, minibatches and states of a small model, drawn from one seed. */
public final class Drawn {
  public static final CounterRandom RANDOM = new CounterRandom(17);
  public static final int VOCABULARY = 11;
  public static final int HIDDEN = 5;
  public static final int BATCH = 3;
  public static final int STEPS = 4;

  private Drawn() {}

  public static WeightsShape shape(NodeForm form, int nodes, boolean tied) {
    return new WeightsShape(VOCABULARY, tied ? HIDDEN : 3, HIDDEN, nodes, form);
  }

  public static RecurrentCell cell(int nodes, long counter) {
    return new RecurrentCell(
        RecurrentCell.space(nodes).draw(RANDOM.at(Purpose.ARCHITECTURE, counter)),
        CellOutput.LEAVES);
  }

  /** Returns random weights. Biases are nonzero as well, because zeros could hide errors. */
  public static float[] weights(long counter, int size) {
    RandomGenerator draws = RANDOM.at(Purpose.INITIAL_WEIGHTS, counter);
    float[] values = new float[size];
    for (int i = 0; i < size; i++) {
      values[i] = 1.2f * draws.nextFloat() - 0.6f;
    }
    return values;
  }

  public static float[] state(long counter) {
    return weights(-1 - counter, BATCH * HIDDEN);
  }

  public static Minibatch minibatch(long counter) {
    return minibatch(counter, STEPS, BATCH);
  }

  public static Minibatch minibatch(long counter, int steps, int batch) {
    RandomGenerator draws = RANDOM.at(Purpose.BUFFER_SAMPLE, counter);
    int[] inputs = new int[steps * batch];
    int[] targets = new int[steps * batch];
    for (int i = 0; i < inputs.length; i++) {
      inputs[i] = draws.nextInt(VOCABULARY);
      targets[i] = draws.nextInt(VOCABULARY);
    }
    return new Minibatch(steps, batch, inputs, targets);
  }

  /**
   * The graphs of a device, as a brief run has them. {@code CompiledPathTest} has the compiled
   * ones.
   */
  public static SessionSettings uncompiled(Device device) {
    return new SessionSettings(device, 1, 1, Precision.FLOAT32, Compile.NEVER);
  }
}
