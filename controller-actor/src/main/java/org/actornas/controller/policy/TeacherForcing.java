package org.actornas.controller.policy;

import java.util.ArrayList;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Runs the policy on given architectures. At each step, the LSTM reads the architecture's previous
 * decision instead of a sampled one.
 *
 * <p>The {@linkplain org.actornas.controller.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
record TeacherForcing(Ops tf, PolicyBatch batch, PolicyVariables policy, OutputLayers layers) {

  /** Adds a batch and the policy's output layers to the graph. */
  static TeacherForcing add(
      Ops tf, DecisionLayout layout, PolicySettings settings, PolicyVariables policy) {
    return new TeacherForcing(
        tf,
        PolicyBatch.add(tf, layout),
        policy,
        new OutputLayers(tf, layout, settings, policy.output(), policy.outputBias()));
  }

  /** Computes the hidden state of the LSTM at each of the D steps, each [R, H]. */
  List<Operand<TFloat32>> hidden() {
    return lstm().unroll(projectedInputs());
  }

  /**
   * Computes the hidden states as {@link ReconstructionLoss#softmaxCrossEntropy} requires them. The
   * second step starts from the zero state, as the first step does.
   */
  List<Operand<TFloat32>> restartedHidden() {
    List<Output<TFloat32>> inputs = projectedInputs();
    List<Operand<TFloat32>> hidden = new ArrayList<>(lstm().unroll(inputs.subList(0, 1)));
    hidden.addAll(lstm().unroll(inputs.subList(1, inputs.size())));
    return hidden;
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
    return tf.stack(
        tf.unstack(logits, (long) layout.decisions()).output().stream()
            .map(each -> conditions.mask(made, each))
            .toList());
  }
}
