package org.actornas.languagemodel.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.ChoiceGraph;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.optimizer.LazyAdam;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Graph;
import org.tensorflow.Session;

/**
 * The language model with the shared weights, which section 2 of the paper calls omega. One graph
 * trains and evaluates any architecture of the search space.
 *
 * <p>Close the model to free its native memory. All weights are zero until you {@link #write} them.
 * Only one thread may use the model at a time. Results are bit-for-bit reproducible, given the same
 * weights, calls and thread count.
 */
public final class SharedModel implements SharedNetwork {
  private final ModelSettings settings;
  private final Graph graph = new Graph();
  private final Session session;
  private final ModelWeights weights;
  private final ArchitectureInput architecture;
  private final SharedGraphs ofCells;
  private final SharedGraphs ofLstm;
  private final GraphScope scope;
  private final CounterRandom random;

  /** Built when it is first used, because most strategies do not need it. */
  private @Nullable ChoiceGraph choices;

  private @Nullable MixtureGraphs mixtures;

  private @Nullable DeviceDeltas deltas;
  private long trained; // the steps that Adam's moments have seen
  private int depth = RecurrentCell.MAX_NODES;

  /**
   * Builds the graph and opens a session on it.
   *
   * @param random the run's seeded generator, used for dropout masks
   */
  public SharedModel(
      ModelSettings settings, SessionSettings sessionSettings, CounterRandom random) {
    this.settings = settings;
    this.random = random;
    WeightsShape shape = settings.shape();
    try {
      scope = GraphScope.of(graph, sessionSettings);
      weights = new ModelWeights(scope.named("weights").tf(), shape, "", settings.optimizer());
      architecture = new ArchitectureInput(scope.named("architecture").tf(), shape.nodes());
      ofCells =
          SharedGraphs.build(
              scope, settings, shape, architecture, tf -> weights.of(tf, architecture), random);
      ofLstm =
          shape.parts().lstm()
              ? SharedGraphs.build(
                  scope.named("lstm"),
                  settings,
                  shape.asLstm(),
                  new FixedArchitecture(RecurrentCell.of(0)),
                  weights::ofLstm,
                  random)
              : ofCells;
      session = sessionSettings.open(graph);
    } catch (RuntimeException | Error e) {
      graph.close();
      throw e;
    }
    try {
      weights.initialize(session);
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private SharedGraphs graphsOf(RecurrentCell cell) {
    return cell.parts().lstm() ? ofLstm : ofCells;
  }

  /**
   * Trains on a minibatch. Updates only the blocks that the cell uses; see {@link
   * WeightsShape#touchedBy}.
   *
   * @param minibatch a minibatch with exactly {@link ModelSettings#batch} streams and at most
   *     {@link ModelSettings#steps} time steps
   * @param carry the hidden state before the minibatch, as a row-major matrix with one row per
   *     stream
   * @param counter a number that seeds the dropout masks. It must be different for each step of a
   *     run
   */
  @Override
  public TrainingStep train(
      RecurrentCell cell, Minibatch minibatch, float[] carry, float learningRate, long counter) {
    if (minibatch.batch() != settings.batch() || minibatch.steps() > settings.steps()) {
      throw new IllegalArgumentException(
          "the minibatch has %d streams of %d steps. Training takes %d streams of at most %d."
              .formatted(minibatch.batch(), minibatch.steps(), settings.batch(), settings.steps()));
    }
    try (Feeds run = fed(cell)) {
      return graphsOf(cell)
          .train(run, minibatch, carry, cell.parts(), nextRate(learningRate), counter);
    }
  }

  /**
   * Scores a minibatch of any size, without dropout. A long text can be scored in pieces. Each
   * piece starts with the hidden state at the end of the previous one.
   *
   * @param carry the hidden state before the minibatch, as a row-major matrix with one row per
   *     stream
   */
  @Override
  public MinibatchScore evaluate(RecurrentCell cell, Minibatch minibatch, float[] carry) {
    try (Feeds run = fed(cell)) {
      return graphsOf(cell).evaluate(run, minibatch, carry, cell.parts());
    }
  }

  /**
   * Scores a minibatch with a zero initial state. Also computes how the loss depends on each
   * decision of the cell. This reads the matrices of all edges, not only of those that the cell
   * uses.
   */
  @Override
  public ChoiceGraph.Scored evaluateChoices(RecurrentCell cell, Minibatch minibatch) {
    WeightsShape shape = settings.shape();
    if (choices == null) {
      GraphScope part = scope.named("choices");
      choices =
          new ChoiceGraph(
              part,
              shape,
              settings.regularization().maxHiddenNorm(),
              weights.of(part.tf(), architecture).weights(),
              weights.allEdges(part.tf()),
              architecture);
    }
    try (Feeds run = fed(cell)) {
      return choices.evaluate(run, cell, minibatch, new float[minibatch.batch() * shape.state()]);
    }
  }

  @Override
  public TrainingStep trainMixture(
      List<Double> mixture,
      RecurrentCell like,
      Minibatch minibatch,
      float[] carry,
      float learningRate,
      long counter) {
    MixtureGraphs graphs = mixtures();
    try (Feeds run = graphs.cell().feed(new Feeds(session), mixture, limited(like))) {
      return graphs
          .training()
          .train(run, minibatch, carry, like.parts(), nextRate(learningRate), counter);
    }
  }

  @Override
  public ChoiceGraph.Scored evaluateMixture(
      List<Double> mixture, RecurrentCell like, Minibatch minibatch) {
    try (Feeds run = new Feeds(session)) {
      return mixtures().gradients().evaluate(run, mixture, limited(like), minibatch);
    }
  }

  private RecurrentCell limited(RecurrentCell cell) {
    return cell.resized(Math.min(depth, cell.nodes()));
  }

  private float nextRate(float learningRate) {
    return settings.optimizer() == SharedOptimizer.ADAM
        ? LazyAdam.rateAt(++trained, learningRate)
        : learningRate;
  }

  private MixtureGraphs mixtures() {
    if (mixtures == null) {
      mixtures = MixtureGraphs.build(scope.named("mixture"), settings, weights, random);
    }
    return mixtures;
  }

  @Override
  public void limitDepth(int nodes) {
    depth = nodes;
  }

  /** Prepares a session run with the cell as input. */
  private Feeds fed(RecurrentCell cell) {
    RecurrentCell computed = settings.shape().computed(cell);
    return architecture.feed(new Feeds(session), computed, Math.min(depth, cell.nodes()));
  }

  /**
   * The exact values of a block, row-major.
   *
   * @throws IllegalArgumentException if these weights have no such block
   */
  public float[] read(BlockName block) {
    return weights.read(session, block);
  }

  /**
   * Overwrites a block with {@code values}, given in row-major order.
   *
   * @throws IllegalArgumentException if the block does not exist or the array has the wrong size
   */
  public void write(BlockName block, float[] values) {
    weights.write(session, block, values);
  }

  @Override
  public void write(List<BlockValue> blocks) {
    blocks.forEach(block -> write(block.name(), block.values()));
  }

  @Override
  public Function<BlockName, float[]> reader() {
    return this::read;
  }

  @Override
  public Optional<DeviceDeltas> deviceDeltas() {
    return scope.isCpu() ? Optional.empty() : Optional.of(deltas());
  }

  /** Returns the deltas of the weights. The first call doubles the memory that weights take. */
  public DeviceDeltas deltas() {
    if (deltas == null) {
      deltas = new DeviceDeltas(scope.named("deltas").tf(), settings.shape(), weights, session);
    }
    return deltas;
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
