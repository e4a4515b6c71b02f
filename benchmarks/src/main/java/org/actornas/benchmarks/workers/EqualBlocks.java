package org.actornas.benchmarks.workers;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.recurrent.model.InitialWeights;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;

/** Shared weights whose blocks all have one size, and that no engine trains. */
record EqualBlocks(Collection<BlockName> names, BlockSize size) implements Supernet {
  @Override
  public Map<BlockName, BlockSize> blocks() {
    Map<BlockName, BlockSize> blocks = new LinkedHashMap<>();
    names.forEach(name -> blocks.put(name, size));
    return blocks;
  }

  @Override
  public List<BlockValue> initialValues() {
    return names.stream().map(this::initialValue).toList();
  }

  @Override
  public BlockValue initialValue(BlockName name) {
    return new BlockValue(name, 0, new InitialWeights(new CounterRandom(1), 0.025f).of(name, size));
  }

  @Override
  public List<BlockName> touchedBy(List<Architecture> architectures) {
    return List.copyOf(names);
  }

  @Override
  public StreamCursor start(int id) {
    return new StreamCursor(id, 0, new float[0]);
  }

  @Override
  public long cursorBytes() {
    return 0;
  }

  SharedWeights store() {
    return SharedWeights.of(
        blocks(), WeightsSnapshot.untrained(initialValues()), new StalenessScaling(0));
  }
}
