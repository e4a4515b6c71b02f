package org.actornas.languagemodel.training.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.graph.LeaseState;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.StepInput;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.tensorflow.Variable;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The language model of one fixed cell: its weights, their running average, and a graph that trains
 * and scores them.
 *
 * <p>Call {@link #initialize} or {@link #write} before use. The rules of a {@link DeviceModel}
 * apply.
 */
public final class CellModel implements AutoCloseable {
  private final CellShape shape;
  private final DeviceModel model;
  private final Optional<ArchitectureInput> fedCell;
  private final NamedVariables weights;
  private final NamedVariables averages;
  private final TrainingMethod method;
  private final TrainedVariables trained;
  private final DeviceModel.Training training;
  private final DeviceModel.Scoring scoring;
  private final DeviceModel.Scoring scoringOfAverages;
  private final Operand<TInt32> scoredSet; // 1 if a compiled graph scores the averages
  private final Operand<TFloat32> averageShare; // 1 / k when averaging over k steps
  private final Computation averaging;

  public enum Weights {
    /** The weights that training changes. */
    CURRENT,
    /** The running average of the current weights. */
    AVERAGED
  }

  /**
   * Builds the graph for SGD, and opens a session on it. The caller writes the weights.
   *
   * @param batch the number of streams in each minibatch of training
   * @param random the run's seeded generator, used for dropout masks
   */
  public CellModel(
      CellShape shape,
      int batch,
      Regularization regularization,
      SessionSettings sessionSettings,
      CounterRandom random) {
    this(shape, batch, regularization, new SgdMethod(0), sessionSettings, random);
  }

  /** Builds a model that any method trains. */
  public CellModel(
      CellShape shape,
      int batch,
      Regularization regularization,
      TrainingMethod method,
      SessionSettings sessionSettings,
      CounterRandom random) {
    this(shape, batch, regularization, method, sessionSettings, random, false);
  }

  /**
   * @param isBrief whether the training would not repay a compiled program of its own. All cells of
   *     one size then share programs that take the cell as an input, and whose steps are slower
   */
  public CellModel(
      CellShape shape,
      int batch,
      Regularization regularization,
      TrainingMethod method,
      SessionSettings sessionSettings,
      CounterRandom random,
      boolean isBrief) {
    this.shape = shape;
    this.method = method;
    this.model =
        new DeviceModel(sessionSettings, batch, shape.sizes().state(), regularization, random);
    try {
      GraphScope scope = model.scope();
      Ops tf = scope.named("averaging").tf();
      fedCell =
          isBrief && scope.isCompiled() && !shape.sizes().isLstm()
              ? Optional.of(
                  new ArchitectureInput(scope.named("architecture").tf(), shape.cell().nodes()))
              : Optional.empty();
      Wiring wiring = fedCell.isPresent() ? fedCell.get() : new FixedArchitecture(shape.cell());
      weights = new NamedVariables(model, shape, "weights");
      averages = new NamedVariables(model, shape, "averages");
      trained = new TrainedVariables(model, shape, weights, method);
      training = model.training(model.equations("model", shape.sizes(), wiring, _ -> trained));
      scoredSet = tf.placeholder(TInt32.class, Placeholder.shape(Shape.scalar()));
      scoring =
          scoring("current", wiring, scope.isCompiled() ? eitherWeights(tf) : weights.weights());
      scoringOfAverages =
          scope.isCompiled() ? scoring : scoring("averages", wiring, averages.weights());
      averageShare = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
      averaging =
          scope
              .named("averaging")
              .computation(
                  List.of(),
                  shape.weights().keySet().stream()
                      .map(name -> average(tf, weights.get(name), averages.get(name)))
                      .toList());
    } catch (RuntimeException | Error e) {
      model.close();
      throw e;
    }
  }

  private DeviceModel.Scoring scoring(String name, Wiring wiring, CellWeights scored) {
    return model.scoring(model.equations(name, shape.sizes(), wiring, _ -> trained), _ -> scored);
  }

  /** Lets one compiled program score both sets of weights. */
  private CellWeights eitherWeights(Ops tf) {
    Operand<TBool> isCurrent = tf.math.equal(scoredSet, tf.constant(0));
    return shape.tensors(
        name -> tf.select(isCurrent, weights.get(name).value(), averages.get(name).value()));
  }

  /** Updates a running average over k steps: {@code average += (weight - average) / k}. */
  private Op average(Ops tf, Variable weight, Variable average) {
    Operand<TFloat32> distance = tf.math.sub(weight.value(), average.value());
    return tf.assignAddVariableOp(average.handle(), tf.math.mul(distance, averageShare));
  }

  public CellShape shape() {
    return shape;
  }

  /** Returns the hidden state of the training. */
  public LeaseState state() {
    return model.state();
  }

  /**
   * Trains the current weights on a minibatch, from the {@link #state}.
   *
   * @param counter the number of earlier steps, which also seeds the dropout masks
   */
  public TrainingStep train(Minibatch minibatch, float learningRate, long counter) {
    return training.train(input(minibatch, learningRate, counter), run -> feedStep(run, counter));
  }

  /**
   * Trains as a member of a team.
   *
   * @param team overwrites this worker's gradients with the team's
   */
  public TrainingStep train(
      Minibatch minibatch, float learningRate, long counter, Consumer<List<float[]>> team) {
    return training.train(
        input(minibatch, learningRate, counter), run -> feedStep(run, counter), team);
  }

  private StepInput input(Minibatch minibatch, float learningRate, long counter) {
    return new StepInput(minibatch, shape.sizes().parts(), learningRate, counter);
  }

  private void feedStep(Feeds run, long counter) {
    trained.feed(run, counter);
    feedCell(run);
  }

  private void feedCell(Feeds run) {
    fedCell.ifPresent(input -> input.feed(run, shape.cell(), shape.cell().nodes()));
  }

  /** Names the minibatch that will follow the next one, so that a GPU need not wait for it. */
  public void announce(Supplier<Minibatch> minibatch) {
    training.announce(minibatch, shape.sizes().parts());
  }

  /**
   * Adds the current weights to their running average.
   *
   * @param count the number of steps averaged, including this one; pass 1 to restart the average
   */
  public void average(long count) {
    try (Feeds run = new Feeds(model.session()).scalar(averageShare, 1f / count)) {
      averaging.run(run).close();
    }
  }

  /**
   * Scores a minibatch of any size, without dropout.
   *
   * @param carry the hidden state before the minibatch, as a row-major matrix with one row per
   *     stream
   */
  public MinibatchScore evaluate(Weights which, Minibatch minibatch, float[] carry) {
    return (which == Weights.CURRENT ? scoring : scoringOfAverages)
        .evaluate(
            minibatch,
            carry,
            shape.sizes().parts(),
            run -> feedCell(run.scalar(scoredSet, which == Weights.CURRENT ? 0 : 1)));
  }

  /** Returns the exact values of the weights. */
  public WeightSet read(Weights which) {
    return variables(which).read();
  }

  /**
   * Replaces the values of the weights.
   *
   * @throws IllegalArgumentException if the names or shapes of the values do not match this cell's
   *     weights
   */
  public void write(Weights which, WeightSet values) {
    variables(which).write(values);
  }

  /** Returns the {@linkplain TrainingMethod#moments moments} of the method. */
  public List<WeightSet> moments() {
    return trained.moments().stream().map(NamedVariables::read).toList();
  }

  public void writeMoments(List<WeightSet> values) {
    for (int i = 0; i < trained.moments().size(); i++) {
      trained.moments().get(i).write(values.get(i));
    }
  }

  /**
   * Gives all weights, the moments and the state the values with which a training begins.
   *
   * @param logFrequencies gives those of the tokens in the training split, [V]
   */
  public void initialize(CounterRandom random, Supplier<float[]> logFrequencies) {
    WeightSet initial = method.initialWeights(shape, random, logFrequencies);
    write(Weights.CURRENT, initial);
    write(Weights.AVERAGED, initial);
    trained.moments().forEach(moment -> moment.blocks().clear());
    state().begin(new float[0]);
  }

  private NamedVariables variables(Weights which) {
    return which == Weights.CURRENT ? weights : averages;
  }

  @Override
  public void close() {
    model.close();
  }
}
