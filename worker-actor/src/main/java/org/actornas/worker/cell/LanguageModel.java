package org.actornas.worker.cell;

import java.util.List;
import org.actornas.protocol.weights.WeightsShape;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;

/**
 * A language model built on a recurrent cell. The embedding maps each token to an input x_t, from
 * which the cell computes the hidden state h_t. Dropout turns h_t into the output o_t, from which
 * the softmax layer predicts the next token.
 */
public final class LanguageModel {
  private final Ops tf;
  private final WeightsShape shape;
  private final CellWeights weights;
  private final TextInput text;
  private final DropoutInput dropout;
  private final Operand<TFloat32> words; // x, [T*B, E]
  private final Recurrence recurrence;
  private final Operand<TFloat32> projection; // x_t W_x + b, [T, B, C]
  private final ForwardPass.Trace trace;
  private final Operand<TFloat32> states; // h_1 to h_T, [T, B, H]
  private final Operand<TFloat32> outputs; // o, [T*B, H]

  /** Builds the model for evaluation, without dropout. */
  public LanguageModel(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring,
      TextInput text) {
    this(scope, shape, maxHiddenNorm, weights, wiring, text, DropoutInput.NONE, false);
  }

  /**
   * @param traced whether {@link #gradients} will be called
   */
  LanguageModel(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring,
      TextInput text,
      DropoutInput dropout,
      boolean traced) {
    this.tf = scope.tf();
    this.shape = shape;
    this.weights = weights;
    this.text = text;
    this.dropout = dropout;
    this.words = inputDropout(tf.gather(weights.embedding(), text.tokens(), tf.constant(0)));
    this.recurrence =
        new Recurrence(
            scope,
            new NodeEquations(shape.nodeForm()),
            new HiddenNormClip(maxHiddenNorm),
            wiring,
            sideBySide(wiring.groups(), weights.matrices()),
            text,
            dropout.state() == null ? null : transpose(dropout.state()));
    this.projection = projection();
    this.trace = new ForwardPass(recurrence, projection, transpose(text.carry()), traced).run();
    this.states = recurrence.transposeSteps(trace.states().stack(tf));
    this.outputs =
        TextInput.rows(tf, DropoutInput.apply(tf, states, dropout.output()), shape.hidden());
  }

  private Operand<TFloat32> transpose(Operand<TFloat32> matrix) {
    return tf.linalg.transpose(matrix, tf.array(1, 0));
  }

  /**
   * Applies word dropout and input dropout to the token embeddings, or to their gradients: [T*B,
   * E].
   */
  private Operand<TFloat32> inputDropout(Operand<TFloat32> rows) {
    Operand<TFloat32> kept = DropoutInput.apply(tf, rows, dropout.words());
    if (dropout.input() == null) {
      return kept;
    }
    Operand<TFloat32> byStep = text.byStep(tf, kept, shape.embedding()); // [T, B, E]
    return TextInput.rows(tf, tf.math.mul(byStep, dropout.input()), shape.embedding());
  }

  /**
   * Joins the matrices of each group of nodes side by side. A group of k nodes gets one matrix, [H,
   * k C].
   */
  private List<Operand<TFloat32>> sideBySide(
      List<List<Integer>> groups, List<Operand<TFloat32>> matrices) {
    return groups.stream()
        .map(group -> MatrixAxis.columns(tf).join(group.stream().map(matrices::get).toList()))
        .toList();
  }

  /** Computes the input projection {@code x_t W_x + b} for all time steps at once: [T, B, C]. */
  private Operand<TFloat32> projection() {
    Operand<TFloat32> projected =
        tf.nn.biasAdd(tf.linalg.matMul(words, weights.input()), weights.inputBias());
    return text.byStep(tf, projected, shape.cellColumns());
  }

  /** The hidden state after the last time step, h_T: [B, H]. */
  public Operand<TFloat32> carry() {
    return transpose(trace.last());
  }

  /** Returns the softmax layer, which predicts the next tokens from the cell's outputs. */
  public SoftmaxLoss softmax() {
    return new SoftmaxLoss(tf, outputs, weights.decoder(), weights.softmaxBias(), text.targets());
  }

  /**
   * The loss of a minibatch and its gradients.
   *
   * @param loss the scalar mean loss per token, excluding penalties
   * @param weights the gradients of the weights. They include the activation penalties, but not
   *     weight decay
   */
  record Gradients(Operand<TFloat32> loss, CellWeights weights) {
    Gradients plus(Ops tf, Gradients other) {
      return new Gradients(tf.math.add(loss, other.loss), weights.plus(tf, other.weights));
    }
  }

  /**
   * Returns this {@link Shard}'s contribution to the loss and the gradients of a minibatch.
   *
   * @param fraction the fraction of the minibatch's streams that the shard has
   */
  Gradients gradients(Penalties penalties, float fraction) {
    SoftmaxLoss.WithGradients loss = softmax().meanWithGradients(fraction);
    BackwardPass.Gradients cell =
        new BackwardPass(
                recurrence, trace, statesGradient(loss.dOutputs(), penalties.times(fraction)))
            .run();
    Operand<TFloat32> dz = cell.projection(); // [T*B, C]
    Operand<TFloat32> dEmbedding =
        shape.tied() ? loss.dDecoder() : tf.zerosLike(weights.embedding());
    return new Gradients(
        loss.mean(),
        new CellWeights(
            embeddingGradient(dz, dEmbedding),
            loss.dBias(),
            loss.dDecoder(),
            tf.linalg.matMul(words, dz, MatMul.transposeA(true)), // dW_x = x^T dz
            tf.reduceSum(dz, tf.constant(0)),
            cell.matrices()));
  }

  /**
   * Computes the {@linkplain ChoiceGradients#of gradients of choices}.
   *
   * @param dOutputs the gradient of the softmax loss with respect to the cell's outputs, [T*B, H]
   */
  Operand<TFloat32> choiceGradients(Operand<TFloat32> dOutputs, Operand<TFloat32> edges) {
    TensorList dValues =
        BackwardPass.ofValues(recurrence, trace, statesGradient(dOutputs, Penalties.NONE));
    return new ChoiceGradients(recurrence, trace, dValues).of(projection, edges);
  }

  /**
   * Returns the part of the hidden states' gradient that comes from the softmax and the penalties:
   * [T, B, H].
   */
  private Operand<TFloat32> statesGradient(Operand<TFloat32> dOutputs, Penalties penalties) {
    ActivationPenalty penalty = new ActivationPenalty(tf, penalties);
    Operand<TFloat32> read =
        text.byStep(tf, penalty.addToOutputs(dOutputs, outputs), shape.hidden());
    return penalty.addToStates(DropoutInput.apply(tf, read, dropout.output()), states);
  }

  /**
   * Adds each token's input gradient {@code dx = dz W_x^T} to that token's row of the embedding
   * gradient, [V, E].
   */
  private Operand<TFloat32> embeddingGradient(Operand<TFloat32> dz, Operand<TFloat32> dEmbedding) {
    Operand<TFloat32> dWords =
        inputDropout(tf.linalg.matMul(dz, weights.input(), MatMul.transposeB(true)));
    return tf.tensorScatterNdAdd(dEmbedding, tf.expandDims(text.tokens(), tf.constant(1)), dWords);
  }
}
