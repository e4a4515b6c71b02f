package org.actornas.languagemodel.recipe.onestage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.TrainingMethod;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;

/**
 * Shared weights that become the trained model: an LSTM with all its possible additions. Each
 * architecture has some of their arrays, under the same names. A cursor carries the hidden state,
 * the number of its steps, and the {@link FactoredMoments}.
 *
 * @param rate the learning rate of the method
 */
public record OneStageSupernet(
    CellShape shape,
    ModelSettings model,
    TrainingMethod method,
    float rate,
    Corpus text,
    CounterRandom random)
    implements Supernet {
  @Override
  public Map<BlockName, BlockSize> blocks() {
    Map<BlockName, BlockSize> blocks = new LinkedHashMap<>();
    shape
        .specs()
        .forEach(
            one ->
                blocks.put(
                    CellBlocks.ofPart(one.name()), new BlockSize(one.rows(), one.columns())));
    return blocks;
  }

  @Override
  public List<BlockValue> initialValues() {
    return method.initialWeights(shape, random, text::logFrequencies).arrays().entrySet().stream()
        .map(
            array ->
                new BlockValue(CellBlocks.ofPart(array.getKey()), 0, array.getValue().values()))
        .toList();
  }

  /** The additions are small, and their weights decay even while they are turned off. */
  @Override
  public List<BlockName> touchedBy(List<Architecture> architectures) {
    return List.copyOf(blocks().keySet());
  }

  @Override
  public boolean isInherited() {
    return true;
  }

  /**
   * Starts at multiples of the golden ratio, and so away from the places at which the winner's team
   * begins.
   */
  @Override
  public StreamCursor start(int id) {
    double fraction = ((id + 3) * (Math.sqrt(5) - 1) / 2) % 1;
    return new StreamCursor(
        id, (int) (fraction * text.streams(Split.TRAIN, model.batch()).length()), new float[0]);
  }

  @Override
  public long cursorBytes() {
    return (long) Float.BYTES * carrySize();
  }

  int stateSize() {
    return model.batch() * shape.sizes().state();
  }

  int carrySize() {
    return stateSize() + 1 + FactoredMoments.size(shape);
  }
}
