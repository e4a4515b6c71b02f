package org.actornas.languagemodel.drawing;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.form.RecurrentCell;

/**
 * Places the nodes of a cell on rows and columns. A cell is a tree, because each node reads one
 * other node. The row of a node is its depth. Each leaf has its own column, and an inner node is
 * centred above its children. So nodes never overlap, edges never cross, and the column below a
 * leaf is free.
 */
final class CellLayout {
  private final int[] rows;
  private final double[] columns;
  private int rowCount;
  private int columnCount;
  private double longestSpan;

  private CellLayout(int nodes) {
    rows = new int[nodes];
    columns = new double[nodes];
  }

  static CellLayout of(RecurrentCell cell) {
    List<List<Integer>> readers = new ArrayList<>();
    for (int node = 0; node < cell.nodes(); node++) {
      readers.add(new ArrayList<>());
      if (node > 0) {
        readers.get(cell.parent(node)).add(node);
      }
    }
    CellLayout layout = new CellLayout(cell.nodes());
    layout.place(0, 0, readers);
    return layout;
  }

  private void place(int node, int row, List<List<Integer>> readers) {
    rows[node] = row;
    rowCount = Math.max(rowCount, row + 1);
    List<Integer> below = readers.get(node);
    if (below.isEmpty()) {
      columns[node] = columnCount++;
      return;
    }
    for (int reader : below) {
      place(reader, row + 1, readers);
    }
    double first = columns[below.get(0)];
    double last = columns[below.get(below.size() - 1)];
    columns[node] = (first + last) / 2;
    longestSpan = Math.max(longestSpan, (last - first) / 2);
  }

  /** The row of a node, 0 at the top. */
  int row(int node) {
    return rows[node];
  }

  /** The column of a node, 0 at the left. Inner nodes can be between two columns. */
  double column(int node) {
    return columns[node];
  }

  int rowCount() {
    return rowCount;
  }

  /** The number of leaves. */
  int columnCount() {
    return columnCount;
  }

  /** The largest horizontal distance that an edge spans, measured in columns. */
  double longestSpan() {
    return longestSpan;
  }
}
