package org.actornas.languagemodel.speed;

import java.time.Duration;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.tensorflow.Compile;

/**
 * The speed of a usual device. It is assumed and not measured, so that a command chooses the same
 * model each time. A cost is the time per token, as the number of parameters whose products take a
 * CPU core as long.
 */
public enum CostModel {
  CPU(1, 1),

  /** A GPU reaches 9 TFLOP/s, but the launches of a recurrent step's small kernels take long. */
  GPU(170, 8.5);

  /** The cost times the tokens that a core trains in a second. */
  private static final double PER_SECOND = 9e9;

  private static final double OF_TOKEN = 10;
  private static final double OF_UNIT = 150;

  /**
   * The cost of each parameter in {@link #work}. Released sizes follow from it, so it never
   * changes.
   */
  private static final double OF_PARAMETER = 1.5;

  private static final double SECONDS_OF_LAUNCH = 8e-6;

  /** The kernels of the plain LSTM for each time step, once it is compiled. */
  private static final double LAUNCHES_OF_LSTM = 16.5;

  /** A step that is not compiled has so many times the kernels. */
  private static final double UNCOMPILED = 2.4;

  /** How many cores compute as fast. */
  private final double cores;

  /**
   * What {@link #work} allows for the launches of a small minibatch, as a factor. It never changes
   * either.
   */
  private final double slowdown;

  CostModel(double cores, double slowdown) {
    this.cores = cores;
    this.slowdown = slowdown;
  }

  public double of(CellShape model, TrainingSettings.Sizes minibatch) {
    return of(model, minibatch, SECONDS_OF_LAUNCH);
  }

  private double of(CellShape model, TrainingSettings.Sizes minibatch, double secondsOfLaunch) {
    WeightsShape sizes = model.sizes();
    double work =
        model.parameters()
            + OF_TOKEN * sizes.vocabulary()
            + OF_UNIT * sizes.hidden()
            + ofParts(sizes.parts());
    return this == CPU
        ? work
        : work / cores
            + launches(model, minibatch.steps())
                * secondsOfLaunch
                * PER_SECOND
                / minibatch.tokens();
  }

  /** The speed in a run with some time, which may be too short to compile. */
  public double tokensPerSecond(CellShape model, TrainingSettings.Sizes minibatch, Duration time) {
    boolean isCompiled = Compile.AUTO.within(time) != Compile.NEVER;
    return PER_SECOND / of(model, minibatch, SECONDS_OF_LAUNCH * (isCompiled ? 1 : UNCOMPILED));
  }

  /**
   * The parameters times the tokens that are trained in some time, if only a model's size is known.
   */
  public double work(double seconds) {
    return seconds * (PER_SECOND / OF_PARAMETER) * usableCores();
  }

  /** How many cores train a small model with a small minibatch as fast. */
  public double usableCores() {
    return cores / slowdown;
  }

  /** The cost of the work in some parts that needs no parameters. */
  public static double ofParts(Parts parts) {
    return parts.sizes().entrySet().stream()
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
