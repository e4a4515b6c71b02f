package org.actornas.languagemodel.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.graph.LeaseState;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;

/**
 * Shared weights on a {@link DeviceModel}. A subclass adds the variables and the graphs, and says
 * which of them an architecture takes.
 */
public abstract class DeviceNetwork implements SharedNetwork {
  private final DeviceModel model;
  private @Nullable DeviceDeltas deltas;

  /** The graphs for those architectures that have one kind of recurrence. */
  protected record Graphs(DeviceModel.Training training, DeviceModel.Scoring scoring) {
    public Graphs(DeviceModel model, DeviceModel.Equations equations) {
      this(model.training(equations), model.scoring(equations));
    }
  }

  protected DeviceNetwork(ModelSettings settings, SessionSettings session, CounterRandom random) {
    this.model =
        new DeviceModel(
            session,
            settings.batch(),
            settings.shape().sharedState(),
            settings.regularization(),
            random);
  }

  protected final DeviceModel model() {
    return model;
  }

  protected abstract BlockVariables weights();

  protected abstract Graphs graphsOf(RecurrentCell cell);

  /** Returns an architecture for each of the {@link Graphs}. */
  protected abstract List<RecurrentCell> oneOfEachGraph();

  /** Feeds an architecture to a run. */
  protected abstract void feed(Feeds run, RecurrentCell cell);

  /** Returns the exact values of a block, row-major. */
  public float[] read(BlockName block) {
    return weights().read(block);
  }

  /** Overwrites a block with values in row-major order. */
  public void write(BlockName block, float[] values) {
    weights().write(Map.of(block, values));
  }

  @Override
  public void write(List<BlockValue> blocks) {
    weights()
        .write(blocks.stream().collect(Collectors.toMap(BlockValue::name, BlockValue::values)));
  }

  @Override
  public Function<BlockName, float[]> reader() {
    return this::read;
  }

  @Override
  public Optional<DeviceDeltas> deviceDeltas() {
    return model.scope().isCpu() ? Optional.empty() : Optional.of(deltas());
  }

  /** Returns the deltas of the weights. The first call doubles the memory that weights take. */
  public DeviceDeltas deltas() {
    if (deltas == null) {
      deltas = new DeviceDeltas(model, weights());
    }
    return deltas;
  }

  @Override
  public void warmUp(Minibatch trained, Minibatch scored) {
    weights().clear();
    resume(new float[0]);
    for (RecurrentCell cell : oneOfEachGraph()) {
      enqueue(cell, trained, 0, 0);
      var _ = evaluate(cell, scored, new float[scored.batch() * state().width()]);
    }
  }

  @Override
  public LeaseState state() {
    return model.state();
  }

  @Override
  public void announce(RecurrentCell cell, Supplier<Minibatch> minibatch) {
    graphsOf(cell).training().announce(minibatch, cell.parts());
  }

  @Override
  public MinibatchScore evaluate(RecurrentCell cell, Minibatch minibatch, float[] carry) {
    return graphsOf(cell)
        .scoring()
        .evaluate(minibatch, carry, cell.parts(), run -> feed(run, cell));
  }

  @Override
  public final void close() {
    model.close();
  }
}
