package org.actornas.programs.supernet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Converts between raw bytes and the arrays of the store, one piece at a time. The array of a state
 * block has one more element, which counts the bytes of padding before it.
 */
final class BlockBytes {

  /** An array holds this many bytes. */
  static final long MOST = 8_000_000_000L;

  private static final int PIECE = 1 << 18;

  /** Fills or empties a buffer. */
  @FunctionalInterface
  interface Pipe<E extends Exception> {
    void accept(ByteBuffer piece) throws E;
  }

  private BlockBytes() {}

  /** The number of bytes that an array stands for. */
  static long size(float[] block, boolean isState) {
    long all = (long) Float.BYTES * block.length;
    return isState ? all - Float.BYTES - (long) block[block.length - 1] : all;
  }

  static <E extends Exception> float[] read(long bytes, boolean isState, Pipe<E> source) throws E {
    int length = floats(bytes);
    float[] block = new float[length + (isState ? 1 : 0)];
    ByteBuffer piece = piece(bytes);
    for (long at = 0; at < bytes; at += PIECE) {
      int count = (int) Math.min(PIECE, bytes - at);
      source.accept(piece.clear().limit(count));
      piece.clear().putInt(count, 0).asFloatBuffer().get(block, floats(at), floats(count));
    }
    if (isState) {
      block[length] = (float) ((long) Float.BYTES * length - bytes);
    }
    return block;
  }

  static <E extends Exception> void write(float[] block, boolean isState, Pipe<E> sink) throws E {
    long bytes = size(block, isState);
    ByteBuffer piece = piece(bytes);
    for (long at = 0; at < bytes; at += PIECE) {
      int count = (int) Math.min(PIECE, bytes - at);
      piece.clear().asFloatBuffer().put(block, floats(at), floats(count));
      sink.accept(piece.limit(count));
    }
  }

  private static ByteBuffer piece(long bytes) {
    return ByteBuffer.allocate((int) Math.min(PIECE, bytes) + Float.BYTES)
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  private static int floats(long bytes) {
    return (int) ((bytes + Float.BYTES - 1) / Float.BYTES);
  }
}
