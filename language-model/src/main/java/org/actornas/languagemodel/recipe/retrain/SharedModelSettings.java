package org.actornas.languagemodel.recipe.retrain;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.model.SharedOptimizer;
import org.actornas.languagemodel.ops.Normalization;

/**
 * The keys under {@code model}: the language model that has the shared weights. In formulas, its
 * sizes are H ({@code hidden}), E ({@code embedding}), B ({@code batch}) and T ({@code bpttSteps}).
 */
public record SharedModelSettings(
    int hidden,
    int embedding,
    Cells cells,
    int batch,
    int bpttSteps,
    float initialRange,
    Extras extras) {
  /** What the shared model has beyond that of the paper. */
  public record Extras(
      Normalization normalization,
      boolean memory,
      boolean sharesDepth,
      SharedOptimizer optimizer) {}

  /** Whether the first nodes of each cell are trained as a cell too. */
  boolean sharesDepth() {
    return extras.sharesDepth() && !cells.layout().decidesDepth();
  }

  /** The sizes of the shared weights for a vocabulary of V words. */
  public WeightsShape shape(int vocabulary) {
    return new WeightsShape(vocabulary, embedding, hidden, cells.nodes(), cells.nodeForm())
        .with(extras.normalization())
        .with(cells.layout().sharedParts())
        .withMemory(extras.memory());
  }
}
