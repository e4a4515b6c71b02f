package org.actornas.languagemodel.drawing;

import org.actornas.languagemodel.form.RecurrentCell;

/** Draws the {@link ModelGraph} of a model with parts. */
record ModelSvg(RecurrentCell model, Svg svg) {
  private static final int BOX_WIDTH = 150;
  private static final int BOX_HEIGHT = 42;
  private static final int COLUMN = 180;
  private static final int ROW = 78;
  private static final int MARGIN = 20;

  /** Draws the model, and on its right the nodes of its cell if it has one. */
  void drawBeside(CellSvg cell) {
    ModelGraph graph = ModelGraph.of(model);
    boolean hasNodes = model.parts().hasCell();
    double width =
        graph.boxes().stream().mapToDouble(ModelSvg::x).max().orElseThrow()
            + BOX_WIDTH / 2.0
            + MARGIN;
    double height =
        graph.boxes().stream().mapToDouble(ModelSvg::y).max().orElseThrow()
            + BOX_HEIGHT / 2.0
            + MARGIN;
    svg.begin(
        hasNodes ? width + cell.width() : width,
        hasNodes ? Math.max(height, cell.height()) : height,
        "Language model " + model,
        "The model is " + model.description() + "." + (hasNodes ? " " + cell.description() : ""));
    graph.edges().forEach(this::arrow);
    graph.boxes().forEach(this::box);
    if (hasNodes) {
      svg.add("<g transform=\"translate(%s,0)\">\n", width);
      cell.content();
      svg.add("</g>\n");
    }
  }

  private void box(ModelGraph.Box box) {
    svg.box(x(box), y(box), BOX_WIDTH, BOX_HEIGHT, box.colours());
    if (box.detail().isEmpty()) {
      svg.text(x(box), y(box), box.label());
    } else {
      svg.text(x(box), y(box) - 8, box.label());
      svg.text(x(box), y(box) + 8, "<tspan font-size=\"11\">" + box.detail() + "</tspan>");
    }
  }

  /** An arrow between columns leaves and arrives off the centre, so that no two of them meet. */
  private void arrow(ModelGraph.Edge edge) {
    ModelGraph.Box from = edge.from();
    ModelGraph.Box to = edge.to();
    int right = Integer.signum(to.column() - from.column());
    int down = Integer.signum(to.row() - from.row());
    if (down == 0) {
      svg.arrow(
          "M%s,%s H%s",
          x(from) + right * BOX_WIDTH / 2.0, y(from), x(to) - right * BOX_WIDTH / 2.0);
    } else if (down < 0 && right != 0) {
      svg.arrow(
          "M%s,%s V%s H%s",
          x(from), y(from) - BOX_HEIGHT / 2.0, y(to), x(to) - right * BOX_WIDTH / 2.0);
    } else {
      svg.arrow(
          "M%s,%s L%s,%s",
          x(from) + right * BOX_WIDTH / 3.0,
          y(from) + down * BOX_HEIGHT / 2.0,
          x(to) - right * BOX_WIDTH / 3.0,
          y(to) - down * BOX_HEIGHT / 2.0);
    }
  }

  private static double x(ModelGraph.Box box) {
    return MARGIN + BOX_WIDTH / 2.0 + box.column() * COLUMN;
  }

  private static double y(ModelGraph.Box box) {
    return MARGIN + BOX_HEIGHT / 2.0 + box.row() * ROW;
  }
}
