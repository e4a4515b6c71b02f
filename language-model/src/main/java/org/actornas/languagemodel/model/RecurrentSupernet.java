package org.actornas.languagemodel.model;

import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Layout;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.StreamCursor;

/**
 * The language model as a supernet. A cursor has the step at which training continues in every
 * stream of the text. It carries the hidden state there, [B, H], or nothing for all zeros.
 *
 * @param streamLength the number of positions in a training stream
 */
public record RecurrentSupernet(
    ModelSettings model, Layout layout, InitialWeights initial, int streamLength)
    implements Supernet {

  @Override
  public Map<BlockName, BlockSize> blocks() {
    return model.shape().blocks();
  }

  @Override
  public List<BlockValue> initialValues() {
    return initial.of(model.shape());
  }

  @Override
  public BlockValue initialValue(BlockName name) {
    return new BlockValue(name, 0, initial.of(model.shape(), name));
  }

  @Override
  public List<BlockName> touchedBy(List<Architecture> architectures) {
    return model
        .shape()
        .touchedBy(
            architectures.stream().map(one -> layout.model(one, CellOutput.LEAVES)).toList());
  }

  /** Starts at 0, 1/2, 1/4, 3/4, 1/8 ... of the stream (van der Corput), at a multiple of T. */
  @Override
  public StreamCursor start(int id) {
    double fraction = Integer.toUnsignedLong(Integer.reverse(id)) / 0x1p32;
    int position = (int) (fraction * streamLength) / model.steps() * model.steps();
    return new StreamCursor(id, position, new float[0]);
  }

  @Override
  public long cursorBytes() {
    return (long) Float.BYTES * model.batch() * model.shape().sharedState();
  }
}
