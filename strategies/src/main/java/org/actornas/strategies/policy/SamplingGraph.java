package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Samples architectures from the policy. Each architecture has a counter that determines its random
 * numbers.
 *
 * <p>Each run of the graph computes a block of B = {@value #BLOCK} rows. Architecture i is always
 * in row {@code i mod B}. The rounding of a matrix product may depend on the number of rows and on
 * the position of a row. Both are fixed here, so architecture i is bit-identical regardless of how
 * many architectures are requested.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
final class SamplingGraph {
  static final int BLOCK = 32;

  private final DecisionLayout layout;
  private final int hidden;
  private final CounterRandom random;

  private final Placeholder<TFloat32> uniforms; // [D, B, 1]
  private final Operand<TInt32> decisions; // [D, B]
  private final Operand<TFloat32> logProbabilities; // [D, B]
  private final Operand<TFloat32> entropies; // [D, B]
  private final Operand<TFloat32> argmaxProbabilities; // [D, B]
  private final Operand<TFloat32> finalHidden; // [B, H]

  SamplingGraph(
      Ops tf,
      DecisionLayout layout,
      PolicySettings settings,
      PolicyVariables policy,
      CounterRandom random) {
    this.layout = layout;
    this.hidden = settings.hidden();
    this.random = random;
    int steps = layout.decisions();
    this.uniforms = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(steps, BLOCK, 1)));
    List<Output<TFloat32>> uniform = tf.unstack(uniforms, (long) steps).output();
    List<OutputLayers.Layer> layers =
        new OutputLayers(tf, layout, settings, policy.output(), policy.outputBias()).each();
    Lstm lstm = new Lstm(tf, policy.recurrent().value());
    Operand<TFloat32> projections = policy.projectedEmbedding(tf);

    Conditions conditions = new Conditions(tf, layout);
    List<Operand<TInt32>> picks = new ArrayList<>();
    List<Operand<TFloat32>> logits = new ArrayList<>();
    Operand<TInt32> rows = tf.constant(new int[BLOCK]); // the start input
    Lstm.State state = null;
    for (int step = 0; step < steps; step++) {
      Operand<TFloat32> projected = tf.gather(projections, rows, tf.constant(0));
      state = state == null ? lstm.first(projected) : lstm.next(projected, state);
      Operand<TFloat32> z = conditions.mask(picks, layers.get(step).logits(state.hidden()));
      Operand<TInt32> pick = pick(tf, z, uniform.get(step), layout.space().choices(step));
      rows = tf.math.add(pick, tf.constant(layout.firstRow(step)));
      picks.add(pick);
      logits.add(z);
    }

    this.decisions = tf.stack(picks);
    Distributions distributions = Distributions.of(tf, tf.stack(logits));
    this.logProbabilities =
        distributions.logProbabilitiesOf(Distributions.oneHot(tf, decisions, layout.width()));
    this.entropies = distributions.entropies();
    this.argmaxProbabilities = distributions.maxima();
    this.finalHidden = Objects.requireNonNull(state).hidden();
  }

  /**
   * Samples a choice for each row by inverse transform sampling. The index of the choice is the
   * number of cumulative sums {@code p_0, p_0 + p_1, ...} that are at most u. The last sum is left
   * out, so that rounding errors cannot produce an out-of-range choice.
   *
   * @param u one uniform random number in [0, 1) per row. The shape is [B, 1]
   * @return the zero-based index of each row's choice, [B]
   */
  private static Operand<TInt32> pick(
      Ops tf, Operand<TFloat32> z, Operand<TFloat32> u, int choices) {
    Operand<TFloat32> cumulative = tf.math.cumsum(tf.nn.softmax(z), tf.constant(1));
    Operand<TFloat32> inner =
        tf.slice(cumulative, tf.constant(new int[2]), tf.constant(new int[] {BLOCK, choices - 1}));
    return tf.reduceSum(
        tf.dtypes.cast(tf.math.lessEqual(inner, u), TInt32.class),
        tf.constant(1),
        ReduceSum.keepDims(false));
  }

  /** Samples architectures {@code firstCounter .. firstCounter + count - 1}. */
  List<SampledArchitecture> sample(Session session, long firstCounter, int count) {
    List<SampledArchitecture> sampled = new ArrayList<>(count);
    while (sampled.size() < count) {
      long counter = firstCounter + sampled.size();
      int row = Math.floorMod(counter, BLOCK);
      int rows = Math.min(BLOCK - row, count - sampled.size());
      addBlock(session, counter, row, rows, sampled);
    }
    return List.copyOf(sampled);
  }

  private void addBlock(
      Session session, long counter, int row, int rows, List<SampledArchitecture> sampled) {
    try (Feeds run = new Feeds(session)) {
      run.array(uniforms, uniforms.shape(), uniforms(counter, row, rows));
      run.fetch(logProbabilities).fetch(entropies).fetch(argmaxProbabilities).fetch(finalHidden);
      try (Result result = run.fetch(decisions).run()) {
        DecisionColumns columns = DecisionColumns.read(layout.decisions(), hidden, result);
        int[] picked = Feeds.ints(result, 4);
        for (int i = row; i < row + rows; i++) {
          sampled.add(columns.of(i, architecture(picked, i)));
        }
      }
    }
  }

  private Architecture architecture(int[] picked, int row) {
    int[] drawn = new int[layout.decisions()];
    for (int step = 0; step < drawn.length; step++) {
      drawn[step] = picked[step * BLOCK + row];
    }
    return Architecture.of(drawn);
  }

  /** Returns the random numbers of a block, [D, B, 1]. Unused rows are 0. */
  private float[] uniforms(long counter, int row, int rows) {
    float[] values = new float[layout.decisions() * BLOCK];
    for (int i = 0; i < rows; i++) {
      RandomGenerator draws = random.at(Purpose.ARCHITECTURE, counter + i);
      for (int step = 0; step < layout.decisions(); step++) {
        values[step * BLOCK + row + i] = draws.nextFloat();
      }
    }
    return values;
  }
}
