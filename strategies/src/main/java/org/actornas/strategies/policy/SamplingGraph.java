package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Squeeze;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Samples architectures from the policy. Each architecture has a counter that determines its random
 * numbers.
 *
 * <p>A run of the graph computes B rows, one for each architecture. The last bits of its
 * probabilities may depend on how many architectures are requested.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
final class SamplingGraph {
  private final PolicyScope scope;

  private final DecisionLayout layout;
  private final int hidden;
  private final CounterRandom random;

  private final Placeholder<TFloat32> uniforms; // [D, B, 1]

  /** Gives the four {@link DecisionColumns}, and the decisions, [D, B]. */
  private final Computation computation;

  SamplingGraph(
      PolicyScope scope,
      DecisionLayout layout,
      PolicySettings settings,
      PolicyVariables policy,
      CounterRandom random) {
    Ops tf = scope.tf();
    this.scope = scope;
    this.layout = layout;
    this.hidden = settings.hidden();
    this.random = random;
    int steps = layout.decisions();
    this.uniforms =
        tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(steps, Shape.UNKNOWN_SIZE, 1)));
    List<Output<TFloat32>> uniform = tf.unstack(uniforms, (long) steps).output();
    List<OutputLayers.Layer> layers =
        new OutputLayers(tf, layout, settings, policy.output(), policy.outputBias()).each();
    Lstm lstm = new Lstm(tf, policy.recurrent().value());
    Operand<TFloat32> projections = policy.projectedEmbedding(tf);

    Conditions conditions = new Conditions(tf, layout);
    List<Operand<TInt32>> picks = new ArrayList<>();
    List<Operand<TFloat32>> logits = new ArrayList<>();
    Operand<TInt32> rows = // the start input
        tf.zerosLike(
            tf.dtypes.cast(
                tf.squeeze(uniform.getFirst(), Squeeze.axis(List.of(1L))), TInt32.class));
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

    Operand<TInt32> decisions = tf.stack(picks);
    Distributions distributions = Distributions.of(tf, tf.stack(logits));
    this.computation =
        scope.computation(
            List.of(
                distributions.logProbabilitiesOf(
                    Distributions.oneHot(tf, decisions, layout.width())),
                distributions.entropies(),
                distributions.maxima(),
                Objects.requireNonNull(state).hidden(),
                decisions),
            List.of());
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
        tf.slice(cumulative, tf.constant(new int[2]), tf.constant(new int[] {-1, choices - 1}));
    return tf.reduceSum(
        tf.dtypes.cast(tf.math.lessEqual(inner, u), TInt32.class),
        tf.constant(1),
        ReduceSum.keepDims(false));
  }

  /** Samples architectures {@code firstCounter .. firstCounter + count - 1}. */
  List<SampledArchitecture> sample(Session session, long firstCounter, int count) {
    List<SampledArchitecture> sampled = new ArrayList<>(count);
    while (sampled.size() < count) {
      int rows = Math.min(PolicyScope.COMPILED_ROWS, count - sampled.size());
      addBlock(session, firstCounter + sampled.size(), rows, sampled);
    }
    return List.copyOf(sampled);
  }

  private void addBlock(
      Session session, long counter, int count, List<SampledArchitecture> sampled) {
    int rows = scope.rowsFor(count);
    try (Feeds run = new Feeds(session)) {
      run.array(uniforms, Shape.of(layout.decisions(), rows, 1), uniforms(counter, count, rows));
      try (Result result = computation.run(run)) {
        DecisionColumns columns = DecisionColumns.read(layout.decisions(), hidden, result);
        int[] picked = Feeds.ints(result, 4);
        for (int row = 0; row < count; row++) {
          sampled.add(columns.of(row, architecture(picked, row, rows)));
        }
      }
    }
  }

  private Architecture architecture(int[] picked, int row, int rows) {
    int[] drawn = new int[layout.decisions()];
    Arrays.setAll(drawn, step -> picked[step * rows + row]);
    return Architecture.of(drawn);
  }

  /** Returns the random numbers of some architectures, [D, B, 1]. Unused rows are 0. */
  private float[] uniforms(long counter, int count, int rows) {
    float[] values = new float[layout.decisions() * rows];
    for (int row = 0; row < count; row++) {
      RandomGenerator draws = random.at(Purpose.ARCHITECTURE, counter + row);
      for (int step = 0; step < layout.decisions(); step++) {
        values[step * rows + row] = draws.nextFloat();
      }
    }
    return values;
  }
}
