package org.actornas.languagemodel.recipe.onestage;

import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.graph.StepInput;
import org.actornas.languagemodel.model.BlockVariables;
import org.actornas.languagemodel.model.DeviceDeltas;
import org.actornas.languagemodel.model.DeviceNetwork;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.NamedVariables;
import org.actornas.languagemodel.training.model.TrainedVariables;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;

/**
 * A worker's copy of a {@link OneStageSupernet}. AdamW's first moments begin at zero in each lease,
 * and the second ones come from the cursor. So a lease has the same result on any worker. The zeros
 * get no bias correction of their own, because each lease would then begin with long, noisy steps
 * that do lasting harm.
 */
public final class OneStageModel extends DeviceNetwork {
  private final OneStageSupernet net;
  private final NamedVariables weights;
  private final TrainedVariables trained;
  private final Optional<FactoredMoments> secondMoments; // none for SGD
  private final ArchitectureInput layer;
  private final Graphs withLayer;
  private final Graphs withoutLayer;
  private long stepsOfCursor;

  public OneStageModel(OneStageSupernet net, SessionSettings session) {
    super(net.model(), session, net.random());
    this.net = net;
    CellShape shape = net.shape();
    WeightsShape sizes = shape.sizes();
    DeviceModel model = model();
    try {
      layer = new ArchitectureInput(model.scope().named("architecture").tf(), shape.cell().nodes());
      weights = new NamedVariables(model, shape, "weights");
      trained = new TrainedVariables(model, shape, weights, net.method());
      secondMoments =
          trained.moments().stream()
              .skip(1)
              .findFirst()
              .map(second -> new FactoredMoments(model, shape, second));
      withLayer = new Graphs(model, model.equations("layer", sizes, layer, _ -> trained));
      WeightsShape plain = sizes.with(sizes.parts().with(PartKind.LAYER, 0));
      withoutLayer = new Graphs(model, model.equations("lstm", plain, layer, _ -> trained));
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  @Override
  protected BlockVariables weights() {
    return weights.blocks();
  }

  @Override
  protected Graphs graphsOf(RecurrentCell cell) {
    return cell.parts().hasCell() ? withLayer : withoutLayer;
  }

  @Override
  protected List<RecurrentCell> oneOfEachGraph() {
    RecurrentCell plain = RecurrentCell.lstm(Parts.NONE);
    return List.of(plain, plain.withLayer(Architecture.of(0)));
  }

  @Override
  protected void feed(Feeds run, RecurrentCell cell) {
    layer.feed(run, cell.resized(layer.nodes()), cell.nodes());
  }

  /**
   * Reads all blocks at once, because each task {@linkplain OneStageSupernet#touchedBy changes
   * all}.
   */
  @Override
  public Function<BlockName, float[]> reader() {
    Map<BlockName, float[]> blocks = weights.blocks().readAll();
    return block -> Objects.requireNonNull(blocks.get(block));
  }

  /** A second copy of the weights would limit the size of the model, and save only one upload. */
  @Override
  public Optional<DeviceDeltas> deviceDeltas() {
    return Optional.empty();
  }

  /** Returns the weights with which one architecture goes on. */
  public WeightSet weightsOf(CellShape model) {
    WeightSet all = weights.read();
    return model.collect(one -> all.get(one.name()).values());
  }

  @Override
  public void resume(float[] carry) {
    float[] values = carry.length == 0 ? new float[net.carrySize()] : carry;
    int size = net.stateSize();
    super.resume(Arrays.copyOf(values, size));
    stepsOfCursor = (long) values[size];
    trained.moments().stream().findFirst().ifPresent(first -> first.blocks().clear());
    secondMoments.ifPresent(
        second -> second.write(Arrays.copyOfRange(values, size + 1, values.length)));
  }

  @Override
  public float[] suspend() {
    FloatBuffer values =
        FloatBuffer.allocate(net.carrySize()).put(super.suspend()).put((float) stepsOfCursor);
    secondMoments.ifPresent(second -> values.put(second.read()));
    return values.array();
  }

  /** Trains at the learning rate of the method, times a factor. */
  @Override
  public void enqueue(RecurrentCell cell, Minibatch minibatch, float factor, long counter) {
    float rate = factor * net.rate() * (float) net.method().warming(counter);
    graphsOf(cell)
        .training()
        .enqueue(
            new StepInput(minibatch, cell.parts(), rate, counter),
            run -> {
              feed(run, cell);
              trained.feed(run, stepsOfCursor);
            });
    stepsOfCursor++;
  }
}
