package org.actornas.strategies.policy;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * Computes the reconstruction loss L_Sup and its gradient for architectures from the memory buffer.
 * L_Sup does not depend on the rewards, so this graph can run while a worker evaluates.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
final class ReconstructionGraph {
  private final Ops tf;
  private final DecisionLayout layout;
  private final TeacherForcing forcing;
  private final Operand<TFloat32> loss; // []
  private final Map<Variable, Operand<TFloat32>> gradients;

  /**
   * The reconstruction loss L_Sup for a sample from the memory buffer.
   *
   * @param gradients the row-major gradients of w * L_Sup, keyed by variable name
   */
  record Reconstruction(double loss, Map<String, float[]> gradients) {}

  /** Adds the loss to the graph. Some forms of the loss add variables of their own. */
  ReconstructionGraph(
      Ops tf,
      DecisionLayout layout,
      PolicySettings settings,
      Variables variables,
      PolicyVariables policy) {
    this.tf = tf;
    this.layout = layout;
    this.forcing = TeacherForcing.add(tf, layout, settings, variables, policy);
    this.loss =
        layout.decisions() == 1
            ? tf.constant(0f) // with a single decision, there is nothing to reconstruct
            : loss(settings, variables);
    this.gradients =
        variables.gradients(tf.math.mul(tf.constant(settings.reconstruction().weight()), loss));
  }

  private Operand<TFloat32> loss(PolicySettings settings, Variables variables) {
    int steps = layout.decisions();
    Operand<TFloat32> weights = forcing.batch().weights();
    Operand<TFloat32> oneHot = forcing.oneHot();
    ReconstructionLoss losses = new ReconstructionLoss(tf, weights);
    return switch (settings.reconstruction().form()) {
      case NLL ->
          losses.negativeLogLikelihood(forcing.distributions(forcing.hidden()), oneHot, steps);
      case SOFTMAX_CE ->
          losses.softmaxCrossEntropy(
              forcing.distributions(forcing.restartedHidden()),
              oneHot,
              forcing.layers().mask(),
              steps);
      case AUTOENCODE -> {
        Operand<TFloat32> logits =
            AutoencodeDecoder.add(variables, layout, settings.hidden())
                .logits(tf, variables, layout, forcing.hidden().get(steps - 1));
        yield losses.negativeLogLikelihood(
            Distributions.of(tf, logits), withoutLast(oneHot), steps - 1);
      }
      case RECALL ->
          RecallReadout.add(variables, layout, settings.hidden())
              .loss(tf, layout, forcing.hidden().subList(1, steps), withoutLast(oneHot), weights);
    };
  }

  /** Selects the first D-1 decisions, [D-1, R, C]. */
  private Operand<TFloat32> withoutLast(Operand<TFloat32> oneHot) {
    return tf.slice(
        oneHot, tf.constant(new int[3]), tf.constant(new int[] {layout.decisions() - 1, -1, -1}));
  }

  /** Returns the variables that affect L_Sup. */
  List<Variable> variables() {
    return List.copyOf(gradients.keySet());
  }

  /** Computes L_Sup and its gradient. The policy does not change. */
  Reconstruction reconstruct(Session session, List<Architecture> remembered) {
    try (Feeds run = new Feeds(session)) {
      forcing.batch().feed(run, remembered);
      gradients.values().forEach(run::fetch);
      try (Result result = run.fetch(loss).run()) {
        return new Reconstruction(
            Feeds.scalar(result, gradients.size()), Variables.arrays(variables(), result));
      }
    }
  }
}
