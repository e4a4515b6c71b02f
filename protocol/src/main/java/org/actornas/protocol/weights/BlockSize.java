package org.actornas.protocol.weights;

/**
 * The size of a block. A vector has one row. The store scales the changes of a round row by row.
 */
public record BlockSize(int rows, int columns) {
  /** The size of a block with this many values. With 0 columns, it is a single column. */
  public static BlockSize of(int count, int columns) {
    return new BlockSize(count / Math.max(1, columns), Math.max(1, columns));
  }

  /** The length of the rows that the store scales. A single column counts as one row. */
  public int rowLength() {
    return columns == 1 ? Math.max(1, rows) : columns;
  }

  public int size() {
    return Math.multiplyExact(rows, columns);
  }
}
