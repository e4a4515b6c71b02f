package org.actornas.languagemodel.ops;

import org.actornas.protocol.weights.BlockName;

/** The names of the language model's blocks. */
public final class CellBlocks {
  public static final BlockName EMBEDDING = new BlockName("embedding");
  public static final BlockName SOFTMAX_BIAS = new BlockName("softmax-bias");

  /** The softmax's matrix, [V, H]. If E equals H, the softmax uses the embedding instead. */
  public static final BlockName DECODER = new BlockName("decoder");

  public static final BlockName INPUT = new BlockName("input");
  public static final BlockName INPUT_BIAS = new BlockName("input-bias");
  public static final BlockName RECURRENT = new BlockName("recurrent");

  private CellBlocks() {}

  /** Returns the block that the LSTM has in place of a cell's. */
  public static BlockName ofLstm(BlockName block) {
    return new BlockName("lstm-" + block.text());
  }

  /** Returns the block for some weights of a part. */
  public static BlockName ofPart(String weights) {
    return new BlockName(weights.replace('_', '-'));
  }

  /** Returns the name of the weight matrix for the edge between two cell nodes. */
  public static BlockName edge(int from, int to) {
    return new BlockName("edge-" + from + "-" + to);
  }

  /** Returns the index of an edge in {@code WeightsShape#edges}. */
  public static int edgeId(int from, int to) {
    return to * (to - 1) / 2 + from;
  }
}
