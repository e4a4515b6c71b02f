package org.actornas.languagemodel.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.actornas.languagemodel.cell.BackwardPass;
import org.actornas.languagemodel.cell.ForwardPass;
import org.actornas.languagemodel.cell.PreviousState;
import org.actornas.languagemodel.cell.Recurrence;
import org.actornas.languagemodel.cell.ResidualLayer;
import org.actornas.languagemodel.cell.StateFactor;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.Unrolling;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.darts.ChoiceGradients;
import org.actornas.languagemodel.darts.MixedCell;
import org.actornas.languagemodel.darts.MixedPass;
import org.actornas.languagemodel.dropout.ActivationPenalty;
import org.actornas.languagemodel.dropout.DropoutInput;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Mixture;
import org.actornas.languagemodel.ops.SparseRows;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * A {@link LanguageModel} applied to one text: its predictions, and the gradients of their loss.
 */
public final class Prediction {
  private final GraphScope scope;
  private final Ops tf;
  private final WeightsShape shape;
  private final CellWeights weights;
  private final OuterLayers layers;
  private final Recurrence recurrence;
  private final TextInput text;
  private final DropoutInput dropout;
  private final Operand<TFloating> words; // x, [T*B, E]
  private final Operand<TFloat32> projection; // x_t W_x + b, [T, B, C]
  private final Unrolling forward;
  private final Operand<TFloat32> states; // h_1 to h_T, [T, B, H]
  private final Operand<TFloat32> outputs; // o, [T*B, H]
  private final Operand<TFloating> outputFactor; // o, for the products with P
  private final SoftmaxLoss softmax;
  private final List<Mixture> mixtures;

  /**
   * The weights before and after the recurrence, as factors.
   *
   * @param input the matrix W_x, [E, C]
   * @param residual the cell of any {@link ResidualLayer}
   * @param projection the matrix P, [H, E]
   * @param mixed the mixture that takes the place of a single cell
   */
  record OuterLayers(
      Operand<TFloating> input,
      Optional<Recurrence> residual,
      Optional<Operand<TFloating>> projection,
      SoftmaxLoss.Layer softmax,
      Optional<MixedCell> mixed) {}

  Prediction(
      WeightsShape shape,
      CellWeights weights,
      Recurrence recurrence,
      OuterLayers layers,
      TextInput text,
      DropoutInput dropout) {
    this.scope = recurrence.scope();
    this.tf = scope.tf();
    this.shape = shape;
    this.weights = weights;
    this.layers = layers;
    this.recurrence = recurrence;
    this.text = text;
    this.dropout = dropout;
    this.words =
        scope.factor(inputDropout(tf.gather(weights.embedding(), text.tokens(), tf.constant(0))));
    this.projection = projection();
    PreviousState previous =
        new PreviousState(
            dropout.state() == null ? null : recurrence.transpose(dropout.state()),
            text.parts().layers(part -> part.factor(recurrence, weights, text, words)));
    this.forward = unrolled(previous);
    this.states = forward.states();
    this.outputs =
        TextInput.rows(tf, DropoutInput.apply(tf, states, dropout.output()), shape.hidden());
    this.outputFactor = scope.factor(outputs);
    Operand<TFloat32> read =
        layers
            .projection()
            .map(matrix -> Factors.product(tf, outputFactor, matrix))
            .orElse(outputs);
    this.softmax = new SoftmaxLoss(scope, layers.softmax(), read, text.targets());
    this.mixtures = text.parts().mixtures(tf, weights, text, outputs);
  }

  private Unrolling unrolled(PreviousState previous) {
    if (layers.mixed().isPresent()) {
      return new MixedPass(
          recurrence, layers.mixed().get(), weights.matrices(), text, projection, previous);
    }
    if (layers.residual().isPresent()) {
      int ofLstm = 2 * shape.hidden();
      return new ResidualLayer(
          layers.residual().get(),
          weights,
          text.ofLayer(tf, ofLstm, -1),
          new LstmPass(recurrence, text.ofLayer(tf, 0, ofLstm), projection, previous));
    }
    return shape.isLstm()
        ? new LstmPass(recurrence, text, projection, previous)
        : new ForwardPass(recurrence, text, projection, previous);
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

  /** Computes the input projection {@code x_t W_x + b} for all time steps at once: [T, B, C]. */
  private Operand<TFloat32> projection() {
    Operand<TFloat32> projected =
        tf.nn.biasAdd(Factors.product(tf, words, layers.input()), weights.inputBias());
    return text.byStep(tf, projected, shape.cellColumns());
  }

  /** The hidden state after the last time step, h_T: [B, H]. */
  public Operand<TFloat32> carry() {
    return recurrence.transpose(forward.last());
  }

  /** Returns the softmax layer, which predicts the next tokens from the cell's outputs. */
  SoftmaxLoss softmax() {
    return softmax;
  }

  /** Returns the log probability of each possible next token, [B, T, V]. */
  public Operand<TFloat32> logProbabilities() {
    Operand<TFloat32> mixed =
        text.byStream(tf, tf.nn.logSoftmax(softmax.logits()), shape.vocabulary());
    for (Mixture mixture : mixtures) {
      mixed = mixture.logProbabilities(mixed, shape.vocabulary());
    }
    return mixed;
  }

  /** Returns the log probability of each target, [T*B]. */
  Operand<TFloat32> logLikelihoods() {
    Operand<TFloating> p = softmax.probabilities();
    return mixtures.isEmpty() ? softmax.logLikelihoods(p) : mixed(p).get(0).logLikelihoods();
  }

  /** Returns the total loss of all targets, as a scalar. */
  Operand<TFloat32> totalLoss() {
    return mixtures.isEmpty() ? softmax.total() : mixed(softmax.probabilities()).get(0).total();
  }

  /** Passes the targets through all mixtures. Returns the last mixture's first. */
  private List<Mixture.Targets> mixed(Operand<TFloating> probabilities) {
    List<Mixture.Targets> mixed = new ArrayList<>();
    for (Mixture mixture : mixtures) {
      mixed.add(
          0,
          mixture.ofTargets(
              mixed.isEmpty()
                  ? softmax.logLikelihoods(probabilities)
                  : mixed.get(0).logLikelihoods()));
    }
    return mixed;
  }

  /** The mean loss, with the gradients of the softmax layer and of the mixtures. */
  private record Loss(SoftmaxLoss.WithGradients softmax, List<Mixture.Gradients> mixtures) {}

  private Loss loss(float fraction) {
    if (mixtures.isEmpty()) {
      return new Loss(softmax.meanWithGradients(fraction), List.of());
    }
    Operand<TFloating> p = softmax.probabilities();
    Operand<TFloat32> share = softmax.share(fraction);
    List<Mixture.Targets> mixed = mixed(p);
    List<Mixture.Gradients> gradients = new ArrayList<>();
    Operand<TFloat32> factor = share;
    Optional<Operand<TFloat32>> dLogMass = Optional.empty();
    for (Mixture.Targets targets : mixed) {
      Mixture.Gradients own = targets.gradients(factor, dLogMass);
      gradients.add(own);
      factor = own.ownShare();
      dLogMass = own.logMass();
    }
    return new Loss(
        softmax.withGradients(tf.math.mul(mixed.get(0).total(), share), p, factor), gradients);
  }

  /**
   * Returns this {@code Shard}'s contribution to the loss and the gradients of a minibatch.
   *
   * @param fraction the fraction of the minibatch's streams that the shard has
   */
  ShardGradients gradients(Penalties penalties, float fraction) {
    Loss whole = loss(fraction);
    SoftmaxLoss.WithGradients loss = whole.softmax();
    Map<String, Operand<TFloat32>> dFurther = new TreeMap<>();
    // The backward pass waits for the product in the decoder's gradient. Otherwise TensorFlow may
    // run that long product last, while the other threads are idle.
    Operand<TFloat32> dOutputs =
        tf.withControlDependencies(loss.dLayer().predicted()).identity(loss.dOutputs());

    if (layers.projection().isPresent()) {
      Operand<TFloating> dRead = scope.factor(dOutputs);
      dFurther.put(
          CellWeights.PROJECTION,
          Factors.product(tf, outputFactor, dRead, MatMul.transposeA(true)));
      dOutputs = Factors.product(tf, dRead, layers.projection().get(), MatMul.transposeB(true));
    }
    for (Mixture.Gradients mixture : whole.mixtures()) {
      dOutputs = tf.math.add(dOutputs, mixture.outputs());
      dFurther.putAll(mixture.weights());
    }
    Operand<TFloat32> dStates = statesGradient(dOutputs, penalties.times(fraction));
    BackwardPass.Gradients cell = forward.gradients(dStates);
    dFurther.putAll(cell.layer());
    Operand<TFloating> dz = cell.projection(); // [T*B, C]
    Operand<TFloat32> dWords = // dx = dz W_x^T
        Factors.product(tf, dz, layers.input(), MatMul.transposeB(true));
    for (StateFactor.Gradients factor : cell.factors()) {
      dWords = tf.math.add(dWords, factor.words());
      dFurther.putAll(factor.weights());
    }
    return new ShardGradients(
        loss.mean(),
        loss.dLayer(),
        new SparseRows(text.tokens(), inputDropout(dWords)),
        Factors.product(tf, words, dz, MatMul.transposeA(true)), // dW_x = x^T dz
        tf.reduceSum(Factors.widen(tf, dz), tf.constant(0)),
        cell.matrices(),
        dFurther);
  }

  /**
   * Computes the {@linkplain ChoiceGradients#of gradients of choices}.
   *
   * @param dOutputs the gradient of the softmax loss with respect to the cell's outputs, [T*B, H]
   */
  Operand<TFloat32> choiceGradients(Operand<TFloat32> dOutputs, Operand<TFloating> edges) {
    ForwardPass cell = (ForwardPass) forward; // an LSTM has no choices
    BackwardPass backward = new BackwardPass(cell, statesGradient(dOutputs, Penalties.NONE));
    return new ChoiceGradients(recurrence, cell, backward).of(projection, edges);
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
}
