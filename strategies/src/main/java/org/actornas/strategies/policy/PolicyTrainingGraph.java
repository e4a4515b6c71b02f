package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.runs.results.PolicyUpdate.Outcome;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;

/**
 * Updates the policy with Adam. The loss is {@code L = L_PG + w * L_Sup}: the policy gradient loss
 * plus the weighted reconstruction loss. This graph computes the gradient of L_PG for R sampled
 * architectures. It receives the gradient of L_Sup from a {@link ReconstructionGraph}.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
final class PolicyTrainingGraph {
  private final Ops tf;
  private final DecisionLayout layout;
  private final PolicySettings settings;
  private final PolicyBatch batch;
  private final Operand<TFloat32> advantages; // each divided by R, [R]

  private final PolicyScope scope;
  private final Operand<TFloat32> meanEntropy; // []
  private final Operand<TFloat32> logProbabilities; // [D, R]
  private final Operand<TFloat32> reconstructs; // 1 if the update has L_Sup, and else 0

  private final Map<Variable, Operand<TFloat32>> gradients; // of L
  private final Adam adam;
  private final Computation update;
  private final Computation trace;

  /**
   * The sampled architectures that an update learns from.
   *
   * @param advantages each architecture's reward minus the baseline
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Experience(List<Architecture> architectures, float[] advantages) {
    Experience {
      if (architectures.isEmpty() || architectures.size() != advantages.length) {
        throw new IllegalArgumentException(
            "an update takes at least one sampled architecture and an advantage for each, but has "
                + "%d architectures and %d advantages"
                    .formatted(architectures.size(), advantages.length));
      }
    }
  }

  /**
   * Adds the update to the graph.
   *
   * @param auxiliary the task whose loss is added to L_PG
   * @param reconstructed the latest gradient of w * L_Sup, by variable
   */
  PolicyTrainingGraph(
      PolicyScope scope,
      DecisionLayout layout,
      PolicySettings settings,
      Variables variables,
      PolicyVariables policy,
      AuxiliaryTask auxiliary,
      Map<Variable, Operand<TFloat32>> reconstructed) {
    this.scope = scope;
    this.tf = scope.tf();
    this.layout = layout;
    this.settings = settings;
    TeacherForcing forcing = TeacherForcing.add(tf, layout, settings, variables, policy);
    this.batch = forcing.batch();
    this.advantages =
        tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE)));

    List<Operand<TFloat32>> hidden = forcing.hidden();
    Distributions distributions = forcing.distributions(hidden);
    this.logProbabilities = distributions.logProbabilitiesOf(forcing.oneHot());
    Operand<TFloat32> entropies = distributions.entropies();

    Operand<TFloat32> finalHidden = hidden.get(hidden.size() - 1);
    this.meanEntropy = total(tf.math.mul(entropies, batch.weights()));
    Operand<TFloat32> policyGradientLoss = policyGradientLoss();
    Operand<TFloat32> loss = policyGradientLoss;
    if (auxiliary == AuxiliaryTask.REWARD) {
      RewardReadout readout = RewardReadout.add(variables, settings.hidden());
      loss = tf.math.add(loss, readout.loss(tf, finalHidden, advantages, batch.weights()));
    }

    this.gradients = new LinkedHashMap<>(variables.gradients(loss));
    this.reconstructs = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
    Operand<TBool> counts = tf.math.greater(reconstructs, tf.constant(0f));
    reconstructed.forEach(
        (variable, gradient) ->
            gradients.merge(variable, tf.select(counts, gradient, tf.constant(0f)), tf.math::add));
    this.adam = new Adam(tf, scope.isCompiled(), variables, gradients, loss);
    this.update =
        scope.computation(
            List.of(policyGradientLoss, meanEntropy, adam.gradientNorm(), adam.taken()),
            adam.updates());
    this.trace =
        scope.computation(
            List.of(logProbabilities, entropies, distributions.maxima(), finalHidden), List.of());
  }

  /**
   * Computes the policy gradient loss, {@code -(1/R) sum_k advantage_k * sum_t log pi(a_kt)}. If
   * the entropy is a regularizer, the weighted entropy is subtracted.
   */
  private Operand<TFloat32> policyGradientLoss() {
    Operand<TFloat32> reinforce = tf.math.neg(total(tf.math.mul(logProbabilities, advantages)));
    return settings.entropy().use() == EntropyUse.REGULARIZER
        ? tf.math.sub(reinforce, tf.math.mul(tf.constant(settings.entropy().weight()), meanEntropy))
        : reinforce;
  }

  private Operand<TFloat32> total(Operand<TFloat32> values) {
    return tf.reduceSum(values, tf.constant(new int[] {0, 1}), ReduceSum.keepDims(false));
  }

  /**
   * Takes a step of Adam.
   *
   * @param step the step number, starting at 1
   * @param reconstruction L_Sup, whose gradient was computed for the current policy; empty if there
   *     is nothing to reconstruct
   */
  PolicyUpdate update(
      Session session,
      long step,
      float rateFactor,
      Experience experience,
      OptionalDouble reconstruction) {
    try (Feeds run = new Feeds(session)) {
      feed(run, experience, reconstruction);
      try (Result result = update.run(adam.feed(run, step, rateFactor * settings.learningRate()))) {
        return new PolicyUpdate(
            ((TBool) result.get(3)).getBoolean() ? Outcome.APPLIED : Outcome.DROPPED_NOT_FINITE,
            Feeds.scalar(result, 0),
            reconstruction,
            Feeds.scalar(result, 1),
            Feeds.scalar(result, 2));
      }
    }
  }

  private void feed(Feeds run, Experience experience, OptionalDouble reconstruction) {
    int count = experience.architectures().size();
    float[] divided = new float[scope.rowsFor(count)];
    for (int row = 0; row < count; row++) {
      divided[row] = experience.advantages()[row] / count;
    }
    batch.feed(run, experience.architectures(), divided.length, count);
    run.array(advantages, Shape.of(divided.length), divided)
        .scalar(reconstructs, reconstruction.isPresent() ? 1f : 0f);
  }

  /** Computes the policy's distributions for given architectures. */
  List<SampledArchitecture> trace(Session session, List<Architecture> architectures) {
    try (Feeds run = new Feeds(session)) {
      batch.feed(run, architectures, scope.rowsFor(architectures.size()), architectures.size());
      try (Result result = trace.run(run)) {
        DecisionColumns columns =
            DecisionColumns.read(layout.decisions(), settings.hidden(), result);
        List<SampledArchitecture> traces = new ArrayList<>();
        for (int row = 0; row < architectures.size(); row++) {
          traces.add(columns.of(row, architectures.get(row)));
        }
        return List.copyOf(traces);
      }
    }
  }

  /**
   * Returns the gradient of L as row-major arrays, keyed by variable name. The policy does not
   * change.
   */
  Map<String, float[]> gradients(
      Session session, Experience experience, OptionalDouble reconstruction) {
    try (Feeds run = new Feeds(session)) {
      feed(run, experience, reconstruction);
      gradients.values().forEach(run::fetch);
      try (Result result = run.run()) {
        return Variables.arrays(gradients.keySet(), result);
      }
    }
  }
}
