package org.actornas.protocol.weights;

/**
 * The size of a block. A vector has one row. The store scales the changes of a round row by row.
 */
public record BlockSize(int rows, int columns) {
  public int size() {
    return Math.multiplyExact(rows, columns);
  }
}
