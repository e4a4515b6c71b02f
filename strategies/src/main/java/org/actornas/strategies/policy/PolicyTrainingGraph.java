package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.runs.results.PolicyUpdate.Outcome;
import org.actornas.strategies.policy.ReconstructionGraph.Reconstruction;
import org.actornas.strategies.proposal.SampledArchitecture;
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

  private final Operand<TFloat32> policyGradientLoss; // []
  private final Operand<TFloat32> meanEntropy; // []
  private final Operand<TFloat32> logProbabilities; // [D, R]
  private final Operand<TFloat32> entropies; // [D, R]
  private final Operand<TFloat32> argmaxProbabilities; // [D, R]
  private final Operand<TFloat32> finalHidden; // [R, H]

  /** The inputs for the gradient of w * L_Sup. They are zero unless they are fed. */
  private final Map<Variable, Operand<TFloat32>> reconstructionGradients = new HashMap<>();

  private final Map<Variable, Operand<TFloat32>> gradients; // of L
  private final Adam adam;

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
   * @param reconstructing the variables that affect L_Sup
   */
  PolicyTrainingGraph(
      Ops tf,
      DecisionLayout layout,
      PolicySettings settings,
      Variables variables,
      PolicyVariables policy,
      AuxiliaryTask auxiliary,
      List<Variable> reconstructing) {
    this.tf = tf;
    this.layout = layout;
    this.settings = settings;
    TeacherForcing forcing = TeacherForcing.add(tf, layout, settings, variables, policy);
    this.batch = forcing.batch();
    this.advantages =
        tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE)));

    List<Operand<TFloat32>> hidden = forcing.hidden();
    Distributions distributions = forcing.distributions(hidden);
    this.logProbabilities = distributions.logProbabilitiesOf(forcing.oneHot());
    this.entropies = distributions.entropies();
    this.argmaxProbabilities = distributions.maxima();
    this.finalHidden = hidden.get(hidden.size() - 1);
    this.meanEntropy = total(tf.math.mul(entropies, batch.weights()));
    this.policyGradientLoss = policyGradientLoss();
    Operand<TFloat32> loss = policyGradientLoss;
    if (auxiliary == AuxiliaryTask.REWARD) {
      RewardReadout readout = RewardReadout.add(variables, settings.hidden());
      loss = tf.math.add(loss, readout.loss(tf, finalHidden, advantages, batch.weights()));
    }

    this.gradients = new LinkedHashMap<>(variables.gradients(loss));
    for (Variable variable : reconstructing) {
      Operand<TFloat32> input =
          tf.placeholderWithDefault(
              tf.zeros(tf.constant(variable.shape()), TFloat32.class), variable.shape());
      reconstructionGradients.put(variable, input);
      // The identity lets gradients() fetch this input.
      // TensorFlow cannot feed and fetch the same tensor.
      gradients.merge(variable, tf.identity(input), tf.math::add);
    }
    this.adam = new Adam(tf, variables, gradients, loss);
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
   * @param reconstruction L_Sup and its gradient for the current policy; empty if there is nothing
   *     to reconstruct
   */
  PolicyUpdate update(
      Session session,
      long step,
      float rateFactor,
      Experience experience,
      Optional<Reconstruction> reconstruction) {
    try (Feeds run = new Feeds(session)) {
      feed(run, experience, reconstruction);
      adam.addTo(run, step, rateFactor * settings.learningRate());
      run.fetch(policyGradientLoss).fetch(meanEntropy);
      run.fetch(adam.gradientNorm()).fetch(adam.taken());
      try (Result result = run.run()) {
        return new PolicyUpdate(
            ((TBool) result.get(3)).getBoolean() ? Outcome.APPLIED : Outcome.DROPPED_NOT_FINITE,
            Feeds.scalar(result, 0),
            reconstruction
                .map(Reconstruction::loss)
                .map(OptionalDouble::of)
                .orElse(OptionalDouble.empty()),
            Feeds.scalar(result, 1),
            Feeds.scalar(result, 2));
      }
    }
  }

  private void feed(Feeds run, Experience experience, Optional<Reconstruction> reconstruction) {
    batch.feed(run, experience.architectures());
    float[] divided = experience.advantages().clone();
    for (int row = 0; row < divided.length; row++) {
      divided[row] /= divided.length;
    }
    run.array(advantages, Shape.of(divided.length), divided);
    if (reconstruction.isPresent()) {
      Map<String, float[]> values = reconstruction.get().gradients();
      reconstructionGradients.forEach(
          (variable, input) -> {
            float[] gradient = Objects.requireNonNull(values.get(variable.name()));
            run.array(input, variable.shape(), gradient);
          });
    }
  }

  /** Computes the policy's distributions for given architectures. */
  List<SampledArchitecture> trace(Session session, List<Architecture> architectures) {
    try (Feeds run = new Feeds(session)) {
      batch.feed(run, architectures);
      run.fetch(logProbabilities).fetch(entropies).fetch(argmaxProbabilities).fetch(finalHidden);
      try (Result result = run.run()) {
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
      Session session, Experience experience, Optional<Reconstruction> reconstruction) {
    try (Feeds run = new Feeds(session)) {
      feed(run, experience, reconstruction);
      gradients.values().forEach(run::fetch);
      try (Result result = run.run()) {
        return Variables.arrays(gradients.keySet(), result);
      }
    }
  }
}
