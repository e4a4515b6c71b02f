package org.actornas.recurrent.cell;

import java.util.List;

/**
 * A language model built on a recurrent cell. The embedding maps each token to an input x_t, from
 * which the cell computes the hidden state h_t. Dropout turns h_t into the output o_t, from which
 * the softmax layer predicts the next token.
 *
 * <p>The model converts and arranges the weights for their matrix products once. All {@linkplain
 * Shard shards} of a minibatch share the result.
 */
public final class LanguageModel {
  private final WeightsShape shape;
  private final CellWeights weights;
  private final Recurrence recurrence;
  private final Prediction.OuterLayers layers;

  public LanguageModel(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring) {
    this.shape = shape;
    this.weights = weights;
    MatrixAxis columns = MatrixAxis.columns(scope.tf());
    List<GroupMatrix> matrices =
        wiring.groups().stream()
            .map(
                group ->
                    columns.join(
                        group.stream().map(weights.matrices()::get).map(scope::factor).toList()))
            .map(sideBySide -> new GroupMatrix(scope, sideBySide, shape.hidden()))
            .toList();
    this.recurrence =
        new Recurrence(
            scope,
            shape.hidden(),
            shape.memory(),
            new NodeEquations(shape.nodeForm()),
            StateScaling.of(shape.normalization(), maxHiddenNorm),
            wiring,
            matrices);
    this.layers =
        new Prediction.OuterLayers(
            scope.factor(weights.input()),
            weights.projection().map(scope::factor),
            SoftmaxLoss.Layer.of(scope, weights.decoder(), weights.softmaxBias()));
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
