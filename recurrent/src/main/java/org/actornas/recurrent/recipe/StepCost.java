package org.actornas.recurrent.recipe;

import org.actornas.recurrent.cell.PartModel;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.CellShape;

/**
 * Estimates the time of a training step on a usual device, so that a search can be repeated. A cost
 * is the time per token, as the number of parameters whose products take a CPU core as long.
 */
public enum StepCost {
  CPU,
  /** A recurrent step has many small kernels, so their launches take much of its time. */
  GPU;

  /** The cost times the tokens that are trained in a second. */
  public static final double PER_SECOND = 9e9;

  private static final double OF_TOKEN = 10;
  private static final double OF_UNIT = 150;

  /** A GPU is assumed to reach 9 TFLOP/s. */
  private static final double CORES_OF_GPU = 170;

  private static final double SECONDS_OF_LAUNCH = 8e-6;

  /** The kernels of the plain LSTM for each time step. */
  private static final double LAUNCHES_OF_LSTM = 38;

  public double of(CellShape model, TrainingSettings.Sizes minibatch) {
    return this == CPU
        ? work(model)
        : work(model) / CORES_OF_GPU
            + launches(model, minibatch.steps())
                * SECONDS_OF_LAUNCH
                * PER_SECOND
                / minibatch.tokens();
  }

  private static double work(CellShape model) {
    WeightsShape sizes = model.sizes();
    return model.parameters()
        + OF_TOKEN * sizes.vocabulary()
        + OF_UNIT * sizes.hidden()
        + sizes.parts().sizes().entrySet().stream()
            .mapToDouble(part -> PartModel.of(part.getKey()).cost(part.getValue()))
            .sum();
  }

  /** The kernels that a GPU runs for a minibatch of so many time steps. */
  public static double launches(CellShape model, int steps) {
    return LAUNCHES_OF_LSTM * steps
        + model.sizes().parts().sizes().entrySet().stream()
            .mapToDouble(part -> PartModel.of(part.getKey()).launches(part.getValue(), steps))
            .sum();
  }
}
