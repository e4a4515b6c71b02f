package org.actornas.languagemodel.drawing;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;

/**
 * Draws a cell as a self-contained SVG 1.1 document with a title and a text description. The inputs
 * {@code x_t} and {@code h_{t-1}} are at the top. The nodes follow, coloured by activation. The
 * mean and the output {@code h_t} are at the bottom. To avoid crossings, only the leaves are
 * connected to the mean, by dashed lines. The label on the mean says which nodes are averaged.
 * Element ids differ from cell to cell, so that one HTML page can hold several drawings.
 */
public final class CellSvg {
  private static final int NODE_WIDTH = 96;
  private static final int NODE_HEIGHT = 34;
  private static final int COLUMN = 116; // distance between the centres of two leaves
  private static final int ROW = 70; // smallest distance between the centres of two rows
  private static final int STUB = 9; // the straight end of an edge, which keeps its arrow upright
  private static final int MARGIN = 20;
  private static final int TERMINAL_RADIUS = 21; // circles for x_t, h_{t-1} and h_t
  private static final int MEAN_HEIGHT = 26;
  private static final int LEGEND_ITEM = 92;
  private static final int LEGEND_WIDTH = LEGEND_ITEM * Activation.COUNT + 110;
  private static final int LEGEND_HEIGHT = 44;
  private final RecurrentCell cell;
  private final CellLayout layout;
  private final double width;
  private final double row;
  private final Svg svg;

  CellSvg(RecurrentCell cell, Svg svg) {
    this.cell = cell;
    this.layout = CellLayout.of(cell);
    this.svg = svg;
    this.row = ROW + Math.min(60, layout.longestSpan() * COLUMN / 10);
    this.width = 2 * MARGIN + Math.max(LEGEND_WIDTH, layout.columnCount() * COLUMN);
  }

  /** Draws a cell, and the whole model beside it if there are parts. */
  public static String draw(RecurrentCell cell) {
    // hash a string, because enum hash codes differ between processes
    Svg svg = new Svg("cell-" + Integer.toHexString((cell.output().label() + cell).hashCode()));
    CellSvg alone = new CellSvg(cell, svg);
    if (cell.parts().equals(Parts.NONE)) {
      svg.begin(
          alone.width(),
          alone.height(),
          "Recurrent cell of " + cell.nodes() + " nodes",
          alone.description());
      alone.content();
    } else {
      new ModelSvg(cell, svg).drawBeside(alone);
    }
    return svg.end();
  }

  double width() {
    return width;
  }

  double height() {
    return outputY() + TERMINAL_RADIUS + LEGEND_HEIGHT + MARGIN;
  }

  void content() {
    inputs();
    edges();
    output();
    nodes();
    legend(outputY() + TERMINAL_RADIUS + LEGEND_HEIGHT / 2.0 + 4);
  }

  private void inputs() {
    double y = MARGIN + TERMINAL_RADIUS;
    for (int side = -1; side <= 1; side += 2) {
      double inputX = x(0) + side * 30;
      arrow(inputX, y + TERMINAL_RADIUS, x(0) + side * 18, y(0) - NODE_HEIGHT / 2.0);
      terminal(inputX, y, side < 0 ? "x" : "h", side < 0 ? "t" : "t−1");
    }
  }

  private void edges() {
    for (int node = 1; node < cell.nodes(); node++) {
      int parent = cell.parent(node);
      arrow(x(parent), y(parent) + NODE_HEIGHT / 2.0, x(node), y(node) - NODE_HEIGHT / 2.0);
    }
  }

  /** Draws lines from each leaf down its column to the mean, and an arrow from there to h_t. */
  private void output() {
    int[] leaves = cell.leaves();
    double left = Arrays.stream(leaves).mapToDouble(this::x).min().orElseThrow();
    double right = Arrays.stream(leaves).mapToDouble(this::x).max().orElseThrow();
    double centre = (left + right) / 2;
    String mean = mean(cell);
    double meanWidth = Math.max(right - left + NODE_WIDTH, 7 * mean.length());
    double top = meanY() - MEAN_HEIGHT / 2.0;
    for (int leaf : leaves) {
      svg.add(
          "<path d=\"M%s,%s V%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.6\""
              + " stroke-dasharray=\"5,4\"/>\n",
          x(leaf), y(leaf) + NODE_HEIGHT / 2.0, top, Svg.EDGE);
    }
    svg.add(
        "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%d\" rx=\"13\" fill=\"#ffffff\""
            + " stroke=\"%s\" stroke-width=\"1.6\"/>\n",
        centre - meanWidth / 2, top, meanWidth, MEAN_HEIGHT, Svg.INK);
    svg.text(centre, meanY(), mean);
    arrow(centre, top + MEAN_HEIGHT, centre, outputY() - TERMINAL_RADIUS);
    terminal(centre, outputY(), "h", "t");
  }

  /** Returns the label of the mean, such as "mean of 3 leaves". */
  static String mean(RecurrentCell cell) {
    int leaves = cell.leaves().length;
    if (cell.averaged().length > leaves) {
      return "mean of nodes 1 to " + (cell.nodes() - 1);
    }
    return leaves == 1 ? "one leaf" : "mean of " + leaves + " leaves";
  }

  private void nodes() {
    for (int node = 0; node < cell.nodes(); node++) {
      svg.box(x(node), y(node), NODE_WIDTH, NODE_HEIGHT, Palette.of(cell.activation(node)));
      svg.text(
          x(node),
          y(node),
          "<tspan font-weight=\"bold\">%s</tspan>\u00a0 %s"
              .formatted(node, cell.activation(node).label()));
    }
  }

  private void legend(double y) {
    double x = (width - LEGEND_WIDTH) / 2;
    for (Activation activation : Activation.values()) {
      Palette colours = Palette.of(activation);
      svg.add(
          "<rect x=\"%s\" y=\"%s\" width=\"18\" height=\"14\" rx=\"4\" fill=\"%s\" stroke=\"%s\""
              + " stroke-width=\"1.4\"/>\n",
          x, y - 7, colours.fill(), colours.stroke());
      legendText(x + 25, y, activation.label());
      x += LEGEND_ITEM;
    }
    svg.add(
        "<path d=\"M%s,%s h26\" stroke=\"%s\" stroke-width=\"1.6\" stroke-dasharray=\"5,4\"/>\n",
        x, y, Svg.EDGE);
    legendText(x + 33, y, "averaged");
  }

  private void legendText(double x, double y, String label) {
    svg.add("<text x=\"%s\" y=\"%s\" font-size=\"12\">%s</text>\n", x, y + 4.2, label);
  }

  private void arrow(double fromX, double fromY, double toX, double toY) {
    double middle = (fromY + toY - STUB) / 2;
    svg.arrow(
        "M%s,%s C%s,%s %s,%s %s,%s V%s",
        fromX, fromY, fromX, middle, toX, middle, toX, toY - STUB, toY);
  }

  private void terminal(double x, double y, String symbol, String subscript) {
    svg.add(
        "<circle cx=\"%s\" cy=\"%s\" r=\"%d\" fill=\"#ffffff\" stroke=\"%s\""
            + " stroke-width=\"1.6\"/>\n",
        x, y, TERMINAL_RADIUS, Svg.INK);
    svg.text(
        x,
        y,
        "<tspan font-style=\"italic\" font-size=\"15\">%s</tspan><tspan font-size=\"10\" dy=\"4\">%s</tspan>"
            .formatted(symbol, subscript));
  }

  String description() {
    StringBuilder words = new StringBuilder();
    for (int node = 0; node < cell.nodes(); node++) {
      words.append(
          "Node %s (%s) reads %s. "
              .formatted(
                  node,
                  cell.activation(node).label(),
                  node == 0
                      ? "the input x_t and the previous state h_(t-1)"
                      : "node " + cell.parent(node)));
    }
    int[] averaged = cell.averaged();
    return words
        .append("The output h_t is ")
        .append(averaged.length == 1 ? "node " : "the mean of nodes ")
        .append(
            Arrays.stream(averaged).mapToObj(Integer::toString).collect(Collectors.joining(", ")))
        .append('.')
        .toString();
  }

  private double x(int node) {
    double left = (width - layout.columnCount() * COLUMN) / 2;
    return left + (layout.column(node) + 0.5) * COLUMN;
  }

  private double y(int node) {
    return MARGIN + 2 * TERMINAL_RADIUS + 28 + NODE_HEIGHT / 2.0 + layout.row(node) * row;
  }

  private double meanY() {
    return MARGIN
        + 2 * TERMINAL_RADIUS
        + 28
        + (layout.rowCount() - 1) * row
        + ROW
        + MEAN_HEIGHT / 2.0;
  }

  private double outputY() {
    return meanY() + MEAN_HEIGHT / 2.0 + 26 + TERMINAL_RADIUS;
  }
}
