package org.actornas.recurrent.recipe;

import org.actornas.recurrent.cell.PartModel;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.scratch.model.CellShape;

/**
 * Estimates the time of a training step on a CPU, as the number of parameters whose products take
 * as long.
 */
public final class StepCost {
  private static final double OF_TOKEN = 10;
  private static final double OF_UNIT = 150;

  private StepCost() {}

  public static double of(CellShape model) {
    WeightsShape sizes = model.sizes();
    return model.parameters()
        + OF_TOKEN * sizes.vocabulary()
        + OF_UNIT * sizes.hidden()
        + sizes.parts().sizes().entrySet().stream()
            .mapToDouble(part -> PartModel.of(part.getKey()).cost(part.getValue()))
            .sum();
  }
}
