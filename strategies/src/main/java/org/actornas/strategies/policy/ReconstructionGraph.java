package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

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
  private final PolicyScope scope;

  private final int shards;
  private final Operand<TInt32> shard; // the number of the one that is computed, a scalar

  /** The latest gradient of w * L_Sup for each variable. It stays on the device for the update. */
  private final Map<Variable, Operand<TFloat32>> gradients = new LinkedHashMap<>();

  private final Computation computation;

  /**
   * Adds the loss to the graph. Some forms of the loss add variables of their own.
   *
   * @param shards the number of threads that divide the architectures among them
   */
  ReconstructionGraph(
      PolicyScope scope,
      int shards,
      DecisionLayout layout,
      PolicySettings settings,
      Variables variables,
      PolicyVariables policy) {
    this.scope = scope;
    this.tf = scope.tf();
    this.layout = layout;
    this.shards = shards;
    this.shard = tf.placeholder(TInt32.class, Placeholder.shape(Shape.scalar()));
    this.forcing = TeacherForcing.add(tf, layout, settings, variables, policy);
    Operand<TFloat32> loss =
        layout.decisions() == 1
            ? tf.constant(0f) // with a single decision, there is nothing to reconstruct
            : loss(settings, variables);
    List<Op> keeping = new ArrayList<>();
    variables
        .gradients(tf.math.mul(tf.constant(settings.reconstruction().weight()), loss))
        .forEach(
            (variable, gradient) -> {
              Variable kept =
                  variables.addTemporary(
                      variable.name() + "/reconstruction", variable.shape().prepend(shards));
              gradients.put(variable, tf.reduceSum(kept.value(), tf.constant(0)));
              keeping.add(
                  shards == 1
                      ? tf.assignVariableOp(
                          kept.handle(), tf.reshape(gradient, tf.constant(kept.shape())))
                      : tf.resourceScatterUpdate(kept.handle(), shard, gradient));
            });
    this.computation = scope.computation(List.of(loss), keeping);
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

  /** Returns the latest gradient of each variable that affects L_Sup. */
  Map<Variable, Operand<TFloat32>> gradients() {
    return gradients;
  }

  /** Computes the {@link #gradients}, and returns L_Sup. The policy does not change. */
  double reconstruct(Session session, List<Architecture> remembered) {
    double[] losses =
        IntStream.range(0, shards)
            .parallel()
            .mapToDouble(each -> reconstruct(session, remembered, each))
            .toArray();
    return Arrays.stream(losses).sum();
  }

  private double reconstruct(Session session, List<Architecture> all, int number) {
    List<Architecture> own =
        all.subList(number * all.size() / shards, (number + 1) * all.size() / shards);
    try (Feeds run = new Feeds(session).scalar(shard, number)) {
      // A shard without architectures must still overwrite its last gradient.
      forcing.batch().feed(run, own, scope.rowsFor(Math.max(1, own.size())), all.size());
      try (Result result = computation.run(run)) {
        return Feeds.scalar(result, 0);
      }
    }
  }
}
