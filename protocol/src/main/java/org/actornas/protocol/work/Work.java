package org.actornas.protocol.work;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;

/** The work of one lease. */
public sealed interface Work {

  /** The cells to train or evaluate, in order. */
  List<Architecture> architectures();

  /** The kind of work, as in logs. */
  String kind();

  /** Returns this work with a {@linkplain Evaluate#mixture mixture}, if its kind can have one. */
  default Work mixing(List<Double> weights) {
    return this;
  }

  /**
   * Train the shared weights on consecutive minibatches, each with its own cell.
   *
   * @param architectures the cells, one per minibatch
   * @param cursor where in the training data to begin
   * @param learningRate the learning rate of SGD
   * @param firstStep how many minibatches the search has leased before this task. This count seeds
   *     the dropout masks
   * @param inRound whether the store merges the deltas with the others of a round. If not, it adds
   *     them at once
   * @param compressed whether the round spares the network: deltas travel in 4 bits, and the state
   *     of an optimizer stays with the worker
   * @param mixture as in {@link Evaluate}. If it is not empty, it is trained in place of each cell
   */
  record TrainShared(
      List<Architecture> architectures,
      StreamCursor cursor,
      float learningRate,
      long firstStep,
      boolean inRound,
      boolean compressed,
      List<Double> mixture)
      implements Work {
    public static final String KIND = "train-shared";

    public TrainShared {
      architectures = List.copyOf(architectures);
      mixture = List.copyOf(mixture);
    }

    /** A work without a mixture. */
    public TrainShared(
        List<Architecture> architectures,
        StreamCursor cursor,
        float learningRate,
        long firstStep,
        boolean inRound,
        boolean compressed) {
      this(architectures, cursor, learningRate, firstStep, inRound, compressed, List.of());
    }

    /** A work without compression. */
    public TrainShared(
        List<Architecture> architectures,
        StreamCursor cursor,
        float learningRate,
        long firstStep,
        boolean inRound) {
      this(architectures, cursor, learningRate, firstStep, inRound, false);
    }

    /** The work of a worker that trains alone. */
    public TrainShared(
        List<Architecture> architectures, StreamCursor cursor, float learningRate, long firstStep) {
      this(architectures, cursor, learningRate, firstStep, false);
    }

    /** Returns this work with the carry that the store has for its cursor. */
    public TrainShared withCarry(float[] carry) {
      StreamCursor whole = new StreamCursor(cursor.id(), cursor.position(), carry);
      return new TrainShared(
          architectures, whole, learningRate, firstStep, inRound, compressed, mixture);
    }

    @Override
    public TrainShared mixing(List<Double> weights) {
      return new TrainShared(
          architectures, cursor, learningRate, firstStep, inRound, compressed, weights);
    }

    @Override
    public String kind() {
      return KIND;
    }
  }

  /**
   * Evaluate cells on one validation minibatch, with zero as the initial hidden state.
   *
   * @param minibatch the controller step number, which selects the minibatch. The value is taken
   *     modulo the number of full validation minibatches
   * @param mixture the weights of a mixture of all cells, whose gradient is wanted; may be empty.
   *     There is a weight for each node, parent and activation, in this order
   */
  record Evaluate(List<Architecture> architectures, long minibatch, List<Double> mixture)
      implements Work {
    public static final String KIND = "evaluate";

    public Evaluate {
      architectures = List.copyOf(architectures);
      mixture = List.copyOf(mixture);
    }

    /** A work without a mixture. */
    public Evaluate(List<Architecture> architectures, long minibatch) {
      this(architectures, minibatch, List.of());
    }

    @Override
    public Evaluate mixing(List<Double> weights) {
      return new Evaluate(architectures, minibatch, weights);
    }

    @Override
    public String kind() {
      return KIND;
    }
  }

  /**
   * Find the best of the given cells on the whole validation split. Each minibatch starts with the
   * hidden state at the end of the previous one. Cells that cannot win are scored on only a part of
   * the split.
   */
  record Score(List<Architecture> architectures) implements Work {
    public static final String KIND = "score";

    /** The number of best cells that are always scored on the whole split. */
    public static final int FINALISTS = 2;

    public Score {
      architectures = List.copyOf(architectures);
    }

    @Override
    public String kind() {
      return KIND;
    }
  }

  /**
   * Train one architecture from step {@code from} to step {@code until}, with weights of its own.
   * The result depends only on this work: if the state at {@code from} is lost, the worker computes
   * it again.
   *
   * @param name the name of the training, from which the names of its saved states derive; empty
   *     for a {@link #retraining}
   * @param yardstick whether to train the problem's standard model instead of the architecture
   * @param restarts how often the training has diverged. Each time lowers the learning rate
   * @param from the number of minibatches that are done
   * @param until the number of minibatches after this work
   * @param total the number of minibatches of a whole training. The work that reaches it also tests
   *     and exports the model
   * @param settings the values that replace those of the configuration, by the problem's names
   * @param team this worker's place, if several train the model together
   * @param continues whether the model that this worker had after its latest lease of the training
   *     is the one that counts, so that it need not load it
   * @param costs the model's further objectives and constrained numbers, as they were last measured
   */
  record TrainModel(
      List<Architecture> architectures,
      String name,
      boolean yardstick,
      int restarts,
      long from,
      long until,
      long total,
      List<Report.NamedNumber> settings,
      Optional<DataParallel> team,
      boolean continues,
      List<Report.NamedNumber> costs)
      implements Work {
    /** A training that diverges more often gives up. */
    public static final int MAX_RESTARTS = 3;

    /** The beginning of each name. */
    public static final String PREFIX = "finals-";

    /** The name of the state at which a run's only model begins, if the run has such a state. */
    public static final String FIRST_STATE = PREFIX + 0;

    /** The setting with a factor on the learning rate. */
    public static final String OTHER_RATE = "other-rate";

    public TrainModel {
      architectures = List.copyOf(architectures);
      settings = List.copyOf(settings);
      costs = List.copyOf(costs);
    }

    /** The work of one worker. */
    public TrainModel(
        List<Architecture> architectures,
        String name,
        boolean yardstick,
        int restarts,
        long from,
        long until,
        long total,
        List<Report.NamedNumber> settings) {
      this(
          architectures,
          name,
          yardstick,
          restarts,
          from,
          until,
          total,
          settings,
          Optional.empty(),
          false,
          List.of());
    }

    /** Returns the work of one of several workers. */
    public TrainModel inTeam(DataParallel place) {
      return new TrainModel(
          architectures,
          name,
          yardstick,
          restarts,
          from,
          until,
          total,
          settings,
          Optional.of(place),
          continues,
          costs);
    }

    /** Returns the work of a worker that {@link #continues}. */
    public TrainModel continuing() {
      return new TrainModel(
          architectures,
          name,
          yardstick,
          restarts,
          from,
          until,
          total,
          settings,
          team,
          true,
          costs);
    }

    /** Returns this work with some {@link #costs}. */
    public TrainModel knowing(List<Report.NamedNumber> known) {
      return new TrainModel(
          architectures,
          name,
          yardstick,
          restarts,
          from,
          until,
          total,
          settings,
          team,
          continues,
          known);
    }

    /** Whether this worker only trains, and another one measures and saves the model. */
    public boolean assists() {
      return team.filter(own -> own.rank() > 0).isPresent();
    }

    /** A training with the settings of the configuration. */
    public TrainModel(
        List<Architecture> architectures,
        String name,
        boolean yardstick,
        int restarts,
        long from,
        long until,
        long total) {
      this(architectures, name, yardstick, restarts, from, until, total, List.of());
    }

    /**
     * The short training that compares candidates. It saves nothing, and the problem knows its
     * length.
     */
    public static TrainModel retraining(List<Architecture> architectures) {
      return new TrainModel(architectures, "", false, 0, 0, 0, 0);
    }

    public boolean isRetraining() {
      return name.isEmpty();
    }

    /** Gives a retraining its minibatches. Any other work stays as it is. */
    public TrainModel withRetrainingLength(long minibatches) {
      return isRetraining()
          ? new TrainModel(architectures, name, false, 0, 0, minibatches, minibatches)
          : this;
    }

    /**
     * Returns the work of a model that takes this many minibatches, at least 1, for each planned
     * one.
     */
    public TrainModel stretched(double factor) {
      return new TrainModel(
          architectures,
          name,
          yardstick,
          restarts,
          Math.round(factor * from),
          Math.round(factor * until),
          Math.round(factor * total),
          settings,
          team,
          continues,
          costs);
    }

    /** The factor on the learning rate. Each restart lowers it. */
    public float rateFactor() {
      double other = Report.NamedNumber.find(settings, OTHER_RATE);
      return List.of(1f, 1f / 2, 1f / 8, 1f / 64).get(restarts) * (other > 0 ? (float) other : 1);
    }

    /** The factor by which the learning rate has fallen at a step, on a straight line to 0. */
    public double cooling(long step) {
      return 1 - (double) step / total;
    }

    /** The name under which a training's state after some minibatches is saved. */
    public static String state(String name, long minibatches) {
      return name + "-" + minibatches;
    }

    @Override
    public String kind() {
      return isRetraining() ? "train-from-scratch" : "train-finalist";
    }
  }
}
