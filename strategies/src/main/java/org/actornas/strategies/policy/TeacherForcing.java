package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.runs.plan.PolicySettings;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Runs the policy on given architectures. At each step, the LSTM reads the architecture's previous
 * decision instead of a sampled one.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
record TeacherForcing(
    Ops tf, PolicyBatch batch, Variables variables, PolicyVariables policy, OutputLayers layers) {

  /** Adds a batch and the policy's output layers to the graph. */
  static TeacherForcing add(
      Ops tf,
      DecisionLayout layout,
      PolicySettings settings,
      Variables variables,
      PolicyVariables policy) {
    return new TeacherForcing(
        tf,
        PolicyBatch.add(tf, layout),
        variables,
        policy,
        new OutputLayers(tf, layout, settings, policy.output(), policy.outputBias()));
  }

  /** Computes the hidden state of the LSTM at each of the D steps, each [R, H]. */
  List<Operand<TFloat32>> hidden() {
    return batch.layout().isLong()
        ? fused(0, batch.layout().decisions())
        : lstm().unroll(projectedInputs());
  }

  /**
   * Computes the hidden states as {@link ReconstructionLoss#softmaxCrossEntropy} requires them. The
   * second step starts from the zero state, as the first step does.
   */
  List<Operand<TFloat32>> restartedHidden() {
    if (batch.layout().isLong()) {
      return Stream.concat(fused(0, 1).stream(), fused(1, batch.layout().decisions() - 1).stream())
          .toList();
    }
    List<Output<TFloat32>> inputs = projectedInputs();
    List<Operand<TFloat32>> hidden = new ArrayList<>(lstm().unroll(inputs.subList(0, 1)));
    hidden.addAll(lstm().unroll(inputs.subList(1, inputs.size())));
    return List.copyOf(hidden);
  }

  /** Computes the hidden states of some steps, of which the first starts from the zero state. */
  private List<Operand<TFloat32>> fused(int first, int steps) {
    Operand<TInt32> rows =
        tf.slice(
            batch.inputs(), tf.constant(new int[] {first, 0}), tf.constant(new int[] {steps, -1}));
    return new FusedLstm(tf, variables, policy.input(), policy.recurrent(), policy.bias())
        .hidden(tf.gather(policy.embedding().value(), rows, tf.constant(0)), steps);
  }

  private Lstm lstm() {
    return new Lstm(tf, policy.recurrent().value());
  }

  /** Returns the projected input of the LSTM at each of the D steps, each [R, 4H]. */
  private List<Output<TFloat32>> projectedInputs() {
    Operand<TFloat32> all =
        tf.gather(policy.projectedEmbedding(tf), batch.inputs(), tf.constant(0));
    return tf.unstack(all, (long) batch.layout().decisions()).output();
  }

  /** Computes the policy's distributions from the D hidden states. */
  Distributions distributions(List<Operand<TFloat32>> hidden) {
    return Distributions.of(tf, masked(layers.logits(tf.stack(hidden))));
  }

  /** Returns the architectures' decisions as one-hot rows, [D, R, C]. */
  Operand<TFloat32> oneHot() {
    return Distributions.oneHot(tf, batch.decisions(), batch.layout().width());
  }

  /** Masks the logits of inactive decisions, [D, R, C]. */
  private Operand<TFloat32> masked(Operand<TFloat32> logits) {
    DecisionLayout layout = batch.layout();
    if (layout.space().isUnconditional()) {
      return logits;
    }
    Conditions conditions = new Conditions(tf, layout);
    List<Output<TInt32>> made = tf.unstack(batch.decisions(), (long) layout.decisions()).output();
    // The masks are computed apart from the logits, so that they add nothing to differentiate.
    Operand<TFloat32> zero =
        tf.zerosLike(Distributions.oneHot(tf, made.get(0), layout.width())); // [R, C]
    return tf.math.add(
        logits, tf.stack(made.stream().map(_ -> conditions.mask(made, zero)).toList()));
  }
}
