package org.actornas.controller.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.actornas.controller.policy.PolicyBatch.Rows;
import org.actornas.controller.policy.PolicyUpdate.Outcome;
import org.actornas.controller.policy.Variables.Variable;
import org.actornas.protocol.architecture.Architecture;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Gradients;
import org.tensorflow.op.core.PlaceholderWithDefault;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Updates the policy with Adam. The loss is {@code L = L_PG + w * L_Sup}: the policy gradient loss
 * plus the weighted reconstruction loss. L_Sup does not depend on the rewards, so its gradient is
 * computed first, in a separate run of the graph. The second run computes the gradient of L_PG,
 * sums both gradients and takes the step.
 *
 * <p>Both runs use the same graph, which computes both losses with teacher forcing. A batch has R
 * rows: either K sampled architectures, or M remembered ones from the memory buffer. L_Sup has
 * weight 0 for sampled rows, and L_PG has weight 0 for remembered rows.
 *
 * <p>The {@linkplain org.actornas.controller.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
final class PolicyTrainingGraph {
  private final Ops tf;
  private final DecisionLayout layout;
  private final PolicySettings settings;
  private final PolicyBatch batch;

  private final Operand<TFloat32> policyGradientLoss; // []
  private final Operand<TFloat32> reconstructionLoss; // []
  private final Operand<TFloat32> meanEntropy; // []
  private final Operand<TFloat32> logProbabilities; // [D, R]
  private final Operand<TFloat32> entropies; // [D, R]
  private final Operand<TFloat32> argmaxProbabilities; // [D, R]
  private final Operand<TFloat32> finalHidden; // [R, H]
  private final List<Variable> learned;
  private final List<Output<TFloat32>> gradients; // for the current batch
  private final List<PlaceholderWithDefault<TFloat32>>
      earlier; // the reconstruction gradients from the first run, or 0
  private final List<Operand<TFloat32>> sums; // gradients + earlier
  private final Adam adam;

  /**
   * Adds the update to the graph.
   *
   * @param auxiliary the task whose loss is added to L_PG
   */
  PolicyTrainingGraph(
      Ops tf,
      DecisionLayout layout,
      PolicySettings settings,
      Variables variables,
      PolicyVariables policy,
      AuxiliaryTask auxiliary) {
    this.tf = tf;
    this.layout = layout;
    this.settings = settings;
    this.batch = PolicyBatch.add(tf, layout);

    OutputLayers layers =
        new OutputLayers(tf, layout, settings, policy.output(), policy.outputBias());
    boolean reconstructs = auxiliary == AuxiliaryTask.RECONSTRUCTION;
    List<Operand<TFloat32>> hidden =
        hidden(
            policy,
            reconstructs && settings.reconstruction().form() == ReconstructionForm.SOFTMAX_CE);
    Distributions distributions = Distributions.of(tf, masked(layers.logits(tf.stack(hidden))));
    Operand<TFloat32> oneHot = Distributions.oneHot(tf, batch.decisions(), layout.width());
    this.logProbabilities = distributions.logProbabilitiesOf(oneHot);
    this.entropies = distributions.entropies();
    this.argmaxProbabilities = distributions.maxima();
    this.finalHidden = hidden.get(hidden.size() - 1);
    this.meanEntropy = total(tf.math.mul(entropies, batch.sampled()));
    this.policyGradientLoss = policyGradientLoss();
    this.reconstructionLoss =
        !reconstructs || layout.decisions() == 1
            ? tf.constant(0f) // with a single decision, there is nothing to reconstruct
            : switch (settings.reconstruction().form()) {
              case NLL ->
                  new ReconstructionLoss(tf, batch.remembered())
                      .negativeLogLikelihood(distributions, oneHot, layout.decisions());
              case SOFTMAX_CE ->
                  new ReconstructionLoss(tf, batch.remembered())
                      .softmaxCrossEntropy(
                          distributions, oneHot, layers.mask(), layout.decisions());
              case AUTOENCODE -> autoencodeLoss(variables, oneHot);
              case RECALL -> recallLoss(variables, hidden, oneHot);
            };
    Operand<TFloat32> auxiliaryLoss =
        auxiliary == AuxiliaryTask.REWARD
            ? RewardReadout.add(variables, settings.hidden())
                .loss(tf, finalHidden, batch.advantages(), batch.sampled())
            : tf.math.mul(tf.constant(settings.reconstruction().weight()), reconstructionLoss);
    Operand<TFloat32> loss = tf.math.add(policyGradientLoss, auxiliaryLoss);
    this.learned =
        variables.all().stream()
            // an LSTM with a single step does not use its recurrent weights, and TensorFlow rejects
            // their gradient
            .filter(variable -> layout.decisions() > 1 || !variable.equals(policy.recurrent()))
            .filter(
                variable ->
                    layout.decisions() > 2 || !variable.name().equals(AutoencodeDecoder.RECURRENT))
            .toList();
    this.gradients = gradients(loss);
    this.earlier =
        learned.stream()
            .map(
                variable ->
                    tf.placeholderWithDefault(
                        tf.zeros(tf.constant(variable.shape()), TFloat32.class), variable.shape()))
            .toList();
    this.sums = new ArrayList<>();
    for (int i = 0; i < learned.size(); i++) {
      sums.add(tf.math.add(gradients.get(i), earlier.get(i)));
    }
    this.adam = new Adam(tf, variables, learned, sums, loss, settings.learningRate());
  }

  /** Masks the logits of inactive decisions, [D, R, C]. */
  private Operand<TFloat32> masked(Operand<TFloat32> logits) {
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

  /**
   * Computes the hidden state of the LSTM at each of the D steps, each [R, H].
   *
   * @param cutsRemembered whether to reset the LSTM state of remembered rows after the first step.
   *     {@link ReconstructionLoss#softmaxCrossEntropy} requires this reset
   */
  private List<Operand<TFloat32>> hidden(PolicyVariables policy, boolean cutsRemembered) {
    Lstm lstm = new Lstm(tf, policy.recurrent().value());
    Operand<TFloat32> projections =
        tf.gather(policy.projectedEmbedding(tf), batch.inputs(), tf.constant(0)); // [D, R, 4H]
    List<Output<TFloat32>> projected = tf.unstack(projections, (long) layout.decisions()).output();
    Lstm.State state = lstm.first(projected.get(0));
    List<Operand<TFloat32>> hidden = new ArrayList<>(List.of(state.hidden()));
    if (cutsRemembered) {
      Operand<TFloat32> isSampled =
          tf.dtypes.cast(tf.math.equal(batch.remembered(), tf.constant(0f)), TFloat32.class);
      Operand<TFloat32> kept = tf.expandDims(isSampled, tf.constant(1)); // [R, 1]
      state = new Lstm.State(tf.math.mul(state.hidden(), kept), tf.math.mul(state.cell(), kept));
    }
    for (int step = 1; step < layout.decisions(); step++) {
      state = lstm.next(projected.get(step), state);
      hidden.add(state.hidden());
    }
    return hidden;
  }

  /**
   * Computes the policy gradient loss, {@code -(1/K) sum_k advantage_k * sum_t log pi(a_kt)}. If
   * the entropy is a regularizer, the weighted entropy is subtracted.
   */
  private Operand<TFloat32> policyGradientLoss() {
    Operand<TFloat32> reinforce =
        tf.math.neg(total(tf.math.mul(logProbabilities, batch.advantages())));
    return settings.entropy().use() == EntropyUse.REGULARIZER
        ? tf.math.sub(reinforce, tf.math.mul(tf.constant(settings.entropy().weight()), meanEntropy))
        : reinforce;
  }

  /** Computes the loss of {@link AutoencodeDecoder}. */
  private Operand<TFloat32> autoencodeLoss(Variables variables, Operand<TFloat32> oneHot) {
    Operand<TFloat32> logits =
        AutoencodeDecoder.add(variables, layout, settings.hidden()).logits(tf, layout, finalHidden);
    return new ReconstructionLoss(tf, batch.remembered())
        .negativeLogLikelihood(
            Distributions.of(tf, logits), withoutLast(oneHot), layout.decisions() - 1);
  }

  /** Computes the loss of {@link RecallReadout}. */
  private Operand<TFloat32> recallLoss(
      Variables variables, List<Operand<TFloat32>> hidden, Operand<TFloat32> oneHot) {
    return RecallReadout.add(variables, layout, settings.hidden())
        .loss(
            tf, layout, hidden.subList(1, hidden.size()), withoutLast(oneHot), batch.remembered());
  }

  /** Selects the first D-1 decisions, [D-1, R, C]. */
  private Operand<TFloat32> withoutLast(Operand<TFloat32> oneHot) {
    return tf.slice(
        oneHot, tf.constant(new int[3]), tf.constant(new int[] {layout.decisions() - 1, -1, -1}));
  }

  private Operand<TFloat32> total(Operand<TFloat32> values) {
    return tf.reduceSum(values, tf.constant(new int[] {0, 1}), ReduceSum.keepDims(false));
  }

  private List<Output<TFloat32>> gradients(Operand<TFloat32> loss) {
    Gradients all = tf.gradients(loss, learned.stream().map(Variable::value).toList());
    List<Output<TFloat32>> result = new ArrayList<>();
    for (int i = 0; i < learned.size(); i++) {
      result.add(all.<TFloat32>dy(i));
    }
    return result;
  }

  /**
   * The reconstruction loss L_Sup for a sample from the memory buffer.
   *
   * @param gradients the gradients of w * L_Sup, one for each variable
   */
  record Reconstruction(double loss, List<float[]> gradients) {}

  /** Computes L_Sup and its gradient. The policy does not change. */
  Reconstruction reconstruct(Session session, List<Architecture> remembered) {
    return batch.run(
        session,
        Rows.remembered(remembered),
        (runner, fed) -> {
          runner.fetch(reconstructionLoss);
          gradients.forEach(runner::fetch);
        },
        result -> new Reconstruction(scalar(result, 0), floats(result, 1)));
  }

  /**
   * Takes a step of Adam.
   *
   * @param step the step number, starting at 1
   * @param reconstruction the result of {@link #reconstruct} for the current policy; empty if there
   *     is nothing to reconstruct
   */
  PolicyUpdate update(
      Session session, long step, Rows rows, Optional<Reconstruction> reconstruction) {
    return batch.run(
        session,
        rows,
        (runner, fed) -> {
          feed(runner, reconstruction, fed);
          adam.addTo(runner, step, fed);
          runner.fetch(policyGradientLoss).fetch(meanEntropy);
          runner.fetch(adam.gradientNorm()).fetch(adam.taken());
        },
        result ->
            new PolicyUpdate(
                ((TBool) result.get(3)).getBoolean() ? Outcome.APPLIED : Outcome.DROPPED_NOT_FINITE,
                scalar(result, 0),
                reconstruction
                    .map(Reconstruction::loss)
                    .map(OptionalDouble::of)
                    .orElse(OptionalDouble.empty()),
                scalar(result, 1),
                scalar(result, 2)));
  }

  private void feed(
      Session.Runner runner, Optional<Reconstruction> reconstruction, List<Tensor> fed) {
    if (reconstruction.isPresent()) {
      for (int i = 0; i < learned.size(); i++) {
        float[] gradient = reconstruction.get().gradients().get(i);
        PolicyBatch.feed(runner, earlier.get(i), Tensors.of(learned.get(i).shape(), gradient), fed);
      }
    }
  }

  private static List<float[]> floats(Result result, int first) {
    return IntStream.range(first, result.size())
        .mapToObj(i -> Tensors.floats(result.get(i)))
        .toList();
  }

  /** Computes the policy's distributions for given architectures. */
  List<SampledArchitecture> trace(Session session, List<Architecture> architectures) {
    Rows rows = Rows.sampled(architectures, new float[architectures.size()]);
    return batch.run(
        session,
        rows,
        (runner, fed) ->
            runner
                .fetch(logProbabilities)
                .fetch(entropies)
                .fetch(argmaxProbabilities)
                .fetch(finalHidden),
        result -> {
          DecisionColumns columns =
              new DecisionColumns(
                  layout.decisions(),
                  settings.hidden(),
                  Tensors.floats(result.get(0)),
                  Tensors.floats(result.get(1)),
                  Tensors.floats(result.get(2)),
                  Tensors.floats(result.get(3)));
          List<SampledArchitecture> traces = new ArrayList<>();
          for (int row = 0; row < architectures.size(); row++) {
            traces.add(columns.of(row, architectures.get(row)));
          }
          return List.copyOf(traces);
        });
  }

  /**
   * Returns the gradient of L as row-major arrays, keyed by variable name. The policy does not
   * change.
   */
  Map<String, float[]> gradients(
      Session session, Rows rows, Optional<Reconstruction> reconstruction) {
    return batch.run(
        session,
        rows,
        (runner, fed) -> {
          feed(runner, reconstruction, fed);
          sums.forEach(runner::fetch);
        },
        result -> {
          List<float[]> all = floats(result, 0);
          Map<String, float[]> values = new TreeMap<>();
          for (int i = 0; i < learned.size(); i++) {
            values.put(learned.get(i).name(), all.get(i));
          }
          return values;
        });
  }

  private static double scalar(Result result, int index) {
    return ((TFloat32) result.get(index)).getFloat();
  }
}
