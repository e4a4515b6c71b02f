package org.actornas.recurrent;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.recurrent.cell.Normalization;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.model.SharedOptimizer;
import org.actornas.recurrent.recipe.Recipe;
import org.actornas.recurrent.training.TrainingSettings;

/**
 * The settings of the language model that uses the shared weights. In formulas, its sizes are H
 * ({@code hidden}), E ({@code embedding}), B ({@code batch}) and T ({@code bpttSteps}).
 */
public record LanguageModelSettings(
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

  /** Converts an architecture to a cell. */
  public RecurrentCell cell(Architecture architecture) {
    return cells.cell(architecture);
  }

  /** The sizes of the shared weights for a vocabulary of V words. */
  public WeightsShape shape(int vocabulary) {
    return new WeightsShape(vocabulary, embedding, hidden, cells.nodes(), cells.nodeForm())
        .with(extras.normalization())
        .with(cells.layout().sharedParts())
        .withMemory(extras.memory());
  }

  /**
   * Returns the settings that apply: shared weights that the winner keeps have those of its
   * training.
   */
  LanguageModelSettings under(Recipe recipe) {
    TrainingSettings.Sizes sizes = recipe.training().sizes();
    return recipe.keepsWeights()
        ? new LanguageModelSettings(
            sizes.sizing().givenHidden().orElse(hidden),
            embedding,
            cells,
            sizes.batch(),
            sizes.steps(),
            initialRange,
            extras)
        : this;
  }
}
