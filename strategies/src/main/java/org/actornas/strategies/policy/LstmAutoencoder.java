package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.core.Unstack;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The encoder and decoder of Luo et al. (2018), section 3.2. An embedding consists of the encoder
 * LSTM's D hidden states, each of length 1. The decoder is an LSTM that starts from their mean and
 * attends to them.
 */
final class LstmAutoencoder implements Autoencoder {
  private static final int HIDDEN = 32;

  /** Between states of length 1, plain inner products would keep the attention almost uniform. */
  private static final float SHARPNESS = 4;

  private final Ops tf;
  private final DecisionLayout layout;
  private final Lstm encoder;
  private final Lstm decoder;
  private final Variable start;
  private final Variable fromState;
  private final Variable fromContext;
  private final List<Output<TFloat32>> encoderInputs; // by decision, [C, 4H] each
  private final List<Output<TFloat32>> decoderInputs;
  private final List<Output<TFloat32>> outputs; // by decision, [H, C] each

  LstmAutoencoder(Ops tf, Variables variables, DecisionLayout layout) {
    this.tf = tf;
    this.layout = layout;
    Shape recurrent = Shape.of(HIDDEN, 4L * HIDDEN);
    Shape inputs = Shape.of(layout.decisions(), layout.width(), 4L * HIDDEN);
    this.encoder = new Lstm(tf, variables.add("encoder", recurrent).value());
    this.decoder = new Lstm(tf, variables.add("decoder", recurrent).value());
    this.start = variables.add("decoder-start", Shape.of(1, 4L * HIDDEN));
    this.fromState = variables.add("from-state", Shape.of(HIDDEN, HIDDEN));
    this.fromContext = variables.add("from-context", Shape.of(HIDDEN, HIDDEN));
    this.encoderInputs = unstack(variables.add("encoder-inputs", inputs).value(), 0);
    this.decoderInputs = unstack(variables.add("decoder-inputs", inputs).value(), 0);
    this.outputs =
        unstack(
            variables.add("outputs", Shape.of(layout.decisions(), HIDDEN, layout.width())).value(),
            0);
  }

  private List<Output<TFloat32>> unstack(Operand<TFloat32> tensor, long axis) {
    return tf.unstack(tensor, (long) layout.decisions(), Unstack.axis(axis)).output();
  }

  private Operand<TFloat32> byDecision(Operand<TFloat32> rows, int columns) {
    return tf.reshape(rows, tf.constant(new int[] {-1, layout.decisions(), columns}));
  }

  @Override
  public Operand<TFloat32> encode(Operand<TFloat32> choices) {
    List<Output<TFloat32>> oneHot = unstack(byDecision(choices, layout.width()), 1);
    List<Operand<TFloat32>> projected =
        IntStream.range(0, oneHot.size())
            .<Operand<TFloat32>>mapToObj(
                step -> tf.linalg.matMul(oneHot.get(step), encoderInputs.get(step)))
            .toList();
    Operand<TFloat32> states = tf.stack(encoder.unroll(projected), Stack.axis(1L));
    Operand<TFloat32> squares =
        tf.reduceSum(tf.math.square(states), tf.constant(2), ReduceSum.keepDims(true));
    return tf.reshape(
        tf.math.mul(states, tf.math.rsqrt(tf.math.add(squares, tf.constant(1e-6f)))),
        tf.constant(new int[] {-1, layout.decisions() * HIDDEN}));
  }

  @Override
  public Operand<TFloat32> summary(Operand<TFloat32> embeddings) {
    return tf.math.mean(byDecision(embeddings, HIDDEN), tf.constant(1));
  }

  @Override
  public int width() {
    return HIDDEN;
  }

  /** Each of the D states moves by 0.15. */
  @Override
  public float stepLength() {
    return 0.15f * (float) Math.sqrt(layout.decisions());
  }

  @Override
  public Operand<TFloat32> logLikelihood(Operand<TFloat32> embeddings, Operand<TFloat32> choices) {
    Operand<TFloat32> oneHot = byDecision(choices, layout.width());
    List<Output<TFloat32>> given = unstack(oneHot, 1);
    Operand<TFloat32> logits = logits(embeddings, (step, ignored) -> given.get(step));
    return tf.math.mean(
        Distributions.of(tf, logits).logProbabilitiesOf(oneHot), tf.constant(new int[] {0, 1}));
  }

  @Override
  public Operand<TInt32> decode(List<Operand<TFloat32>> embeddings) {
    Operand<TFloat32> logits =
        logits(
            tf.concat(embeddings, tf.constant(0)),
            (step, ofStep) ->
                Distributions.oneHot(
                    tf, tf.math.argMax(ofStep, tf.constant(1), TInt32.class), layout.width()));
    return tf.math.argMax(logits, tf.constant(2), TInt32.class);
  }

  /**
   * Runs the decoder, and returns the masked logits of all decisions, [R, D, C].
   *
   * @param chosen turns a step and its logits into the one-hot choice that the next step reads
   */
  private Operand<TFloat32> logits(
      Operand<TFloat32> embeddings,
      BiFunction<Integer, Operand<TFloat32>, Operand<TFloat32>> chosen) {
    Operand<TFloat32> states = byDecision(embeddings, HIDDEN);
    Operand<TFloat32> mean = summary(embeddings);
    Lstm.State state = new Lstm.State(mean, mean);
    Operand<TFloat32> input = start.value();
    float[] mask = layout.mask();
    List<Operand<TFloat32>> logits = new ArrayList<>();
    for (int step = 0; step < layout.decisions(); step++) {
      state = decoder.next(input, state);
      Operand<TFloat32> read =
          tf.math.tanh(
              tf.math.add(
                  tf.linalg.matMul(state.hidden(), fromState.value()),
                  tf.linalg.matMul(attended(state.hidden(), states), fromContext.value())));
      float[] own = Arrays.copyOfRange(mask, step * layout.width(), (step + 1) * layout.width());
      logits.add(tf.math.add(tf.linalg.matMul(read, outputs.get(step)), tf.constant(own)));
      input = tf.linalg.matMul(chosen.apply(step, logits.get(step)), decoderInputs.get(step));
    }
    return byDecision(tf.stack(logits, Stack.axis(1L)), layout.width());
  }

  /** Returns the weighted mean of the states, [R, D, H], that a query, [R, H], asks for. */
  private Operand<TFloat32> attended(Operand<TFloat32> query, Operand<TFloat32> states) {
    Operand<TFloat32> sharp =
        tf.expandDims(tf.math.mul(query, tf.constant(SHARPNESS)), tf.constant(1));
    Operand<TFloat32> weights =
        tf.nn.softmax(tf.reduceSum(tf.math.mul(states, sharp), tf.constant(2)));
    return tf.reduceSum(
        tf.math.mul(states, tf.expandDims(weights, tf.constant(2))), tf.constant(1));
  }
}
