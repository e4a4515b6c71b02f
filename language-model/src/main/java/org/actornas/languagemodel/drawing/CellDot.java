package org.actornas.languagemodel.drawing;

import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;

/** Writes a cell in Graphviz's DOT language, in the colours of {@link CellSvg}. */
public final class CellDot {
  private CellDot() {}

  public static String draw(RecurrentCell cell) {
    StringBuilder dot =
        new StringBuilder(
            """
            digraph cell {
              graph [rankdir=TB, ordering=out, label="%s", fontname="Helvetica", fontsize=10];
              node [shape=box, style="rounded,filled", fontname="Helvetica", fontsize=12];
              edge [color="#555555"];
            """
                .formatted(cell));
    if (!cell.parts().equals(Parts.NONE)) {
      addModel(ModelGraph.of(cell), dot);
    }
    if (cell.parts().hasCell()) {
      addNodes(cell, dot);
    }
    return dot.append("}\n").toString();
  }

  private static void addModel(ModelGraph graph, StringBuilder dot) {
    for (ModelGraph.Box box : graph.boxes()) {
      dot.append(
          "  %s [label=\"%s\", fillcolor=\"%s\", color=\"%s\"];\n"
              .formatted(
                  box.id(),
                  box.label() + (box.detail().isEmpty() ? "" : "\\n" + box.detail()),
                  box.colours().fill(),
                  box.colours().stroke()));
    }
    graph
        .edges()
        .forEach(edge -> dot.append("  %s -> %s;\n".formatted(edge.from().id(), edge.to().id())));
  }

  private static void addNodes(RecurrentCell cell, StringBuilder dot) {
    dot.append(
        """
              x [label=<<I>x</I><SUB>t</SUB>>, shape=circle, style=solid, fixedsize=true, width=0.6];
              h_previous [label=<<I>h</I><SUB>t-1</SUB>>, shape=circle, style=solid, fixedsize=true, width=0.6];
              mean [label="%s", style=rounded];
              h [label=<<I>h</I><SUB>t</SUB>>, shape=circle, style=solid, fixedsize=true, width=0.6];
            """
            .formatted(CellSvg.mean(cell)));
    for (int node = 0; node < cell.nodes(); node++) {
      Palette colours = Palette.of(cell.activation(node));
      dot.append(
          "  n%s [label=\"%s  %s\", fillcolor=\"%s\", color=\"%s\"];\n"
              .formatted(
                  node, node, cell.activation(node).label(), colours.fill(), colours.stroke()));
    }
    dot.append("  x -> n0;\n  h_previous -> n0;\n");
    for (int node = 1; node < cell.nodes(); node++) {
      dot.append("  n%s -> n%s;\n".formatted(cell.parent(node), node));
    }
    for (int node : cell.averaged()) {
      dot.append("  n%s -> mean [style=dashed];\n".formatted(node));
    }
    dot.append("  mean -> h;\n");
  }
}
