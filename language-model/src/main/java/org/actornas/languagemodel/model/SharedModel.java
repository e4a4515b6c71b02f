package org.actornas.languagemodel.model;

import java.util.List;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.CellsEvaluation;
import org.actornas.languagemodel.graph.ChoiceGraph;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.StepInput;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.optimizer.LazyAdam;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;

/**
 * The language model with the shared weights, which section 2 of the paper calls omega. One graph
 * trains and evaluates any architecture of the search space. All weights are zero until you write
 * them.
 */
public final class SharedModel extends DeviceNetwork {
  /** Fewer cells are scored faster one by one. */
  private static final int FEWEST_TOGETHER = 3;

  private final ModelSettings settings;
  private final SharedVariables variables;
  private final ArchitectureInput architecture;
  private final Graphs ofCells;
  private final Graphs ofLstm;

  // These are built when they are first used, because most searches do not need them.
  private @Nullable ChoiceGraph choices;
  private @Nullable MixtureGraphs mixtures;
  private @Nullable CellsEvaluation together;

  private long trained; // the steps that Adam's moments have seen
  private int depth = RecurrentCell.MAX_NODES;

  /**
   * Builds the graph and opens a session on it.
   *
   * @param random the run's seeded generator, used for dropout masks
   */
  public SharedModel(ModelSettings settings, SessionSettings session, CounterRandom random) {
    super(settings, session, random);
    this.settings = settings;
    WeightsShape shape = settings.shape();
    DeviceModel model = model();
    try {
      variables = new SharedVariables(model, shape, settings.optimizer());
      architecture = new ArchitectureInput(model.scope().named("architecture").tf(), shape.nodes());
      ofCells =
          new Graphs(
              model,
              model.equations(
                  "cell", shape, architecture, tf -> variables.of(tf, architecture.edges())));
      ofLstm =
          shape.parts().lstm()
              ? new Graphs(
                  model,
                  model.equations(
                      "lstm",
                      shape.asLstm(),
                      new FixedArchitecture(RecurrentCell.of(0)),
                      variables::ofLstm))
              : ofCells;
      variables.clear();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  @Override
  protected BlockVariables weights() {
    return variables.weights();
  }

  @Override
  protected Graphs graphsOf(RecurrentCell cell) {
    return cell.parts().lstm() ? ofLstm : ofCells;
  }

  @Override
  protected List<RecurrentCell> oneOfEachGraph() {
    RecurrentCell cell = RecurrentCell.of(new int[2 * settings.shape().nodes() - 1]);
    return settings.shape().parts().lstm()
        ? List.of(cell, RecurrentCell.lstm(Parts.NONE))
        : List.of(cell);
  }

  @Override
  public void warmUp(Minibatch trainedOn, Minibatch scored) {
    super.warmUp(trainedOn, scored);
    variables.clear();
    trained = 0;
  }

  @Override
  protected void feed(Feeds run, RecurrentCell cell) {
    architecture.feed(run, settings.shape().computed(cell), Math.min(depth, cell.nodes()));
  }

  /**
   * Updates only the blocks that the cell uses; see {@link WeightsShape#touchedBy}.
   *
   * @param minibatch a minibatch with exactly {@link ModelSettings#batch} streams and at most
   *     {@link ModelSettings#steps} time steps
   */
  @Override
  public void enqueue(RecurrentCell cell, Minibatch minibatch, float learningRate, long counter) {
    graphsOf(cell)
        .training()
        .enqueue(input(cell, minibatch, learningRate, counter), run -> feed(run, cell));
  }

  /** Like {@link #enqueue}, and returns the result of the step. */
  public TrainingStep train(
      RecurrentCell cell, Minibatch minibatch, float learningRate, long counter) {
    return graphsOf(cell)
        .training()
        .train(input(cell, minibatch, learningRate, counter), run -> feed(run, cell));
  }

  private StepInput input(
      RecurrentCell cell, Minibatch minibatch, float learningRate, long counter) {
    if (minibatch.batch() != settings.batch() || minibatch.steps() > settings.steps()) {
      throw new IllegalArgumentException(
          "the minibatch has %d streams of %d steps. Training takes %d streams of at most %d."
              .formatted(minibatch.batch(), minibatch.steps(), settings.batch(), settings.steps()));
    }
    float rate =
        settings.optimizer() == SharedOptimizer.ADAM
            ? LazyAdam.rateAt(++trained, learningRate)
            : learningRate;
    return new StepInput(minibatch, cell.parts(), rate, counter);
  }

  @Override
  public List<MinibatchScore> evaluate(
      List<RecurrentCell> cells, Minibatch minibatch, List<float[]> carries) {
    if (cells.size() < FEWEST_TOGETHER || cellsAtOnce() == 1 || minibatch.isCutShort()) {
      return super.evaluate(cells, minibatch, carries);
    }
    WeightsShape shape = settings.shape();
    if (together == null) {
      GraphScope scope = model().scope().named("together");
      together =
          new CellsEvaluation(
              scope,
              shape,
              settings.regularization().maxHiddenNorm(),
              ids -> variables.of(scope.tf(), ids).weights());
    }
    try (Feeds run = new Feeds(model().session())) {
      return together.evaluate(
          run,
          cells.stream().map(shape::computed).toList(),
          Math.min(depth, shape.nodes()),
          minibatch,
          carries);
    }
  }

  @Override
  public int cellsAtOnce() {
    return CellsEvaluation.suits(model().scope(), settings.shape()) ? CellsEvaluation.CELLS : 1;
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
      GraphScope part = model().scope().uncompiled().named("choices");
      choices =
          new ChoiceGraph(
              part,
              shape,
              settings.regularization().maxHiddenNorm(),
              variables.of(part.tf(), architecture.edges()).weights(),
              variables.allEdges(part.tf()),
              architecture);
    }
    try (Feeds run = new Feeds(model().session())) {
      feed(run, cell);
      return choices.evaluate(run, cell, minibatch, new float[minibatch.batch() * shape.state()]);
    }
  }

  @Override
  public void enqueueMixture(
      List<Double> mixture,
      RecurrentCell like,
      Minibatch minibatch,
      float learningRate,
      long counter) {
    var _ = trainMixture(mixture, like, minibatch, learningRate, counter);
  }

  /** Like {@link #enqueueMixture}, and returns the result of the step. */
  public TrainingStep trainMixture(
      List<Double> mixture,
      RecurrentCell like,
      Minibatch minibatch,
      float learningRate,
      long counter) {
    MixtureGraphs graphs = mixtures();
    return graphs
        .training()
        .train(
            input(like, minibatch, learningRate, counter),
            run -> graphs.cell().feed(run, mixture, limited(like)));
  }

  @Override
  public ChoiceGraph.Scored evaluateMixture(
      List<Double> mixture, RecurrentCell like, Minibatch minibatch) {
    try (Feeds run = new Feeds(model().session())) {
      return mixtures().gradients().evaluate(run, mixture, limited(like), minibatch);
    }
  }

  private RecurrentCell limited(RecurrentCell cell) {
    return cell.resized(Math.min(depth, cell.nodes()));
  }

  private MixtureGraphs mixtures() {
    if (mixtures == null) {
      mixtures = MixtureGraphs.build(model(), settings, variables);
    }
    return mixtures;
  }

  @Override
  public void limitDepth(int nodes) {
    depth = nodes;
  }
}
