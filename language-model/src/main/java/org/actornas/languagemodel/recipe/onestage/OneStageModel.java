package org.actornas.languagemodel.recipe.onestage;

import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.model.SharedGraphs;
import org.actornas.languagemodel.model.SharedNetwork;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.NamedVariables;
import org.actornas.languagemodel.training.model.TrainedVariables;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Graph;
import org.tensorflow.Session;

/**
 * A worker's copy of a {@link OneStageSupernet}. AdamW's first moments begin at zero in each lease,
 * and the second ones come from the cursor. So a lease has the same result on any worker. The zeros
 * get no bias correction of their own, because each lease would then begin with long, noisy steps
 * that do lasting harm.
 */
public final class OneStageModel implements SharedNetwork {
  private final OneStageSupernet net;
  private final CellShape shape;
  private final Graph graph = new Graph();
  private final Session session;
  private final NamedVariables weights;
  private final TrainedVariables trained;
  private final ArchitectureInput layer;
  private final SharedGraphs withLayer;
  private final SharedGraphs withoutLayer;

  private long stepsOfCursor;

  public OneStageModel(OneStageSupernet net, SessionSettings sessionSettings) {
    this.net = net;
    this.shape = net.shape();
    WeightsShape sizes = shape.sizes();
    try {
      GraphScope scope = GraphScope.of(graph, sessionSettings);
      layer = new ArchitectureInput(scope.named("architecture").tf(), shape.cell().nodes());
      weights = new NamedVariables(scope.named("weights").tf(), shape, layer, "weights");
      trained =
          new TrainedVariables(scope.named("method").tf(), shape, layer, weights, net.method());
      withLayer =
          SharedGraphs.build(
              scope.named("layer"), net.model(), sizes, layer, tf -> trained, net.random());
      withoutLayer =
          SharedGraphs.build(
              scope,
              net.model(),
              sizes.with(sizes.parts().with(PartKind.LAYER, 0)),
              layer,
              tf -> trained,
              net.random());
      session = sessionSettings.open(graph);
    } catch (RuntimeException | Error e) {
      graph.close();
      throw e;
    }
  }

  /**
   * Takes all blocks or none, because each task {@linkplain OneStageSupernet#touchedBy changes
   * all}.
   */
  @Override
  public void write(List<BlockValue> blocks) {
    if (!blocks.isEmpty()) {
      Map<BlockName, float[]> given =
          blocks.stream().collect(Collectors.toMap(BlockValue::name, BlockValue::values));
      weights.write(
          session,
          shape.collect(
              one -> Objects.requireNonNull(given.get(CellBlocks.ofPart(one.name())), one.name())));
    }
  }

  @Override
  public Function<BlockName, float[]> reader() {
    Map<BlockName, float[]> blocks = new HashMap<>();
    weights
        .read(session)
        .arrays()
        .forEach((name, array) -> blocks.put(CellBlocks.ofPart(name), array.values()));
    return block -> Objects.requireNonNull(blocks.get(block));
  }

  /** Returns the weights with which one architecture goes on. */
  public WeightSet weightsOf(CellShape model) {
    WeightSet all = weights.read(session);
    return model.collect(one -> all.get(one.name()).values());
  }

  @Override
  public float[] resume(float[] carry) {
    FloatBuffer values = FloatBuffer.wrap(carry.length == 0 ? new float[net.carrySize()] : carry);
    float[] state = new float[net.stateSize()];
    stepsOfCursor = (long) values.get(state).get();
    trained.write(session, List.of(shape.zeros(), FactoredMoments.read(shape, values)));
    return state;
  }

  @Override
  public float[] suspend(float[] state) {
    FloatBuffer values =
        FloatBuffer.allocate(net.carrySize()).put(state).put((float) stepsOfCursor);
    trained.read(session).stream()
        .skip(1)
        .forEach(second -> FactoredMoments.write(shape, second, values));
    return values.array();
  }

  @Override
  public void announce(RecurrentCell cell, Supplier<Minibatch> minibatch) {
    graphsOf(cell).training().announce(minibatch, cell.parts());
  }

  /** Trains at the learning rate of the method, times a factor. */
  @Override
  public TrainingStep train(
      RecurrentCell cell, Minibatch minibatch, float[] carry, float factor, long counter) {
    try (Feeds run = fed(cell)) {
      trained.feed(run, stepsOfCursor++);
      float rate = factor * net.rate() * (float) net.method().warming(counter);
      return graphsOf(cell).train(run, minibatch, carry, cell.parts(), rate, counter);
    }
  }

  @Override
  public MinibatchScore evaluate(RecurrentCell cell, Minibatch minibatch, float[] carry) {
    try (Feeds run = fed(cell)) {
      return graphsOf(cell).evaluate(run, minibatch, carry, cell.parts());
    }
  }

  private SharedGraphs graphsOf(RecurrentCell cell) {
    return cell.parts().hasCell() ? withLayer : withoutLayer;
  }

  private Feeds fed(RecurrentCell cell) {
    return layer.feed(new Feeds(session), cell.resized(layer.nodes()), cell.nodes());
  }

  @Override
  public void close() {

    session.close();
    graph.close();
  }
}
