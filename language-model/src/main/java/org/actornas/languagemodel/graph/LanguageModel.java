package org.actornas.languagemodel.graph;

import java.util.List;
import java.util.Optional;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.GroupMatrix;
import org.actornas.languagemodel.cell.NodeEquations;
import org.actornas.languagemodel.cell.Recurrence;
import org.actornas.languagemodel.cell.ResidualLayer;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.darts.MixedCell;
import org.actornas.languagemodel.dropout.DropoutInput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.HiddenNormClip;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.ops.StateScaling;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * A language model built on a recurrent cell. The embedding maps each token to an input x_t, from
 * which the cell computes the hidden state h_t. Dropout turns h_t into the output o_t, from which
 * the softmax layer predicts the next token.
 *
 * <p>The model converts and arranges the weights for their matrix products once. All shards of a
 * minibatch share the result.
 */
public final class LanguageModel {
  private final WeightsShape shape;
  private final CellWeights weights;
  private final Recurrence recurrence;
  private final Prediction.OuterLayers layers;

  /**
   * @param wiring that of the cell, which is the {@link ResidualLayer} of an LSTM
   */
  public LanguageModel(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring) {
    this(scope, shape, maxHiddenNorm, weights, wiring, Optional.empty());
  }

  /** A model of a mixture. Each node after the first has the matrices of all its edges. */
  public LanguageModel(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      MixedCell mixed) {
    this(
        scope,
        shape,
        maxHiddenNorm,
        weights,
        new FixedArchitecture(RecurrentCell.of(0)),
        Optional.of(mixed));
  }

  private LanguageModel(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring,
      Optional<MixedCell> mixed) {
    this.shape = shape;
    this.weights = weights;
    Wiring first = shape.isLstm() ? new FixedArchitecture(RecurrentCell.of(0)) : wiring;
    this.recurrence =
        new Recurrence(
            scope,
            shape.hidden(),
            shape.memory(),
            new NodeEquations(shape.nodeForm()),
            StateScaling.of(shape.normalization(), maxHiddenNorm),
            first,
            grouped(scope, first, weights.matrices(), shape.hidden()));
    Optional<Recurrence> residual =
        Optional.of(shape.layerUnits())
            .filter(units -> units > 0)
            .map(
                units ->
                    new Recurrence(
                        scope,
                        units,
                        false,
                        new NodeEquations(NodeForm.HIGHWAY),
                        new HiddenNormClip(maxHiddenNorm),
                        wiring,
                        grouped(
                            scope,
                            wiring,
                            ResidualLayer.matrices(scope.tf(), weights, wiring),
                            units)));
    this.layers =
        new Prediction.OuterLayers(
            scope.factor(weights.input()),
            residual,
            weights.projection().map(scope::factor),
            SoftmaxLoss.Layer.of(scope, weights.decoder(), weights.softmaxBias()),
            mixed);
  }

  private static List<GroupMatrix> grouped(
      GraphScope scope, Wiring wiring, List<Operand<TFloat32>> matrices, int hidden) {
    MatrixAxis columns = MatrixAxis.columns(scope.tf());
    return wiring.groups().stream()
        .map(group -> columns.join(group.stream().map(matrices::get).map(scope::factor).toList()))
        .map(sideBySide -> new GroupMatrix(scope, sideBySide, hidden))
        .toList();
  }

  /** Applies the model to a text, without dropout. */
  public Prediction predict(TextInput text) {
    return predict(text, DropoutInput.NONE);
  }

  /** Applies the model to a text, with the given dropout masks. */
  Prediction predict(TextInput text, DropoutInput dropout) {
    return new Prediction(shape, weights, recurrence, layers, text, dropout);
  }
}
