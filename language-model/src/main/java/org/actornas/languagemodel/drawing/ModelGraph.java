package org.actornas.languagemodel.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;

/** The steps from a token to the prediction of the next one, as boxes on a grid and arrows. */
record ModelGraph(List<Box> boxes, List<Edge> edges) {
  /**
   * @param detail a second line of text; may be empty
   */
  record Box(String id, int column, int row, String label, String detail, Palette colours) {}

  record Edge(Box from, Box to) {}

  static ModelGraph of(RecurrentCell model) {
    Parts parts = model.parts();
    ModelGraph graph = new ModelGraph(new ArrayList<>(), new ArrayList<>());
    Box token = graph.add(new Box("token", 1, 0, "token", "", Palette.WHITE));
    Box embedding = graph.add(new Box("embedding", 1, 1, "embedding", "", Palette.WHITE), token);
    Box cell =
        graph.add(
            new Box(
                "cell",
                1,
                2,
                parts.lstm() ? "LSTM" : "cell",
                parts.lstm() ? "" : "its nodes are on the right",
                Palette.WHITE),
            embedding);
    Box state =
        graph.add(
            new Box("state", 0, 3, "recurrent memory", "the previous state", Palette.YELLOW), cell);
    Box read =
        parts.size(PartKind.GATE) > 0
            ? graph.add(new Box("gate", 0, 2, "gate", "", Palette.PURPLE), state, embedding)
            : state;
    graph.edges.add(new Edge(read, cell));
    Box output =
        parts.size(PartKind.LAYER) > 0
            ? graph.add(
                new Box(
                    "layer", 1, 3, "residual cell", "its nodes are on the right", Palette.PURPLE),
                cell)
            : cell;
    int row = output.row() + 1;
    Box softmax = graph.add(new Box("softmax", 1, row, "softmax", "", Palette.WHITE), output);
    Box mixed = parts.hasLookup() ? graph.addLookup(parts.size(PartKind.LOOKUP), softmax) : softmax;
    Box next =
        graph.add(new Box("next", 1, mixed.row() + 1, "next token", "", Palette.WHITE), mixed);
    if (parts.size(PartKind.COPYING) > 0) {
      String length =
          String.format(Locale.ROOT, "the last %,d tokens", parts.size(PartKind.COPYING));
      Box window =
          graph.add(new Box("window", 2, 1, "memory of tokens", length, Palette.YELLOW), token);
      Box copying =
          graph.add(
              new Box("copying", 2, row, "copying", "matches, recent tokens", Palette.PURPLE),
              window,
              output);
      graph.edges.add(new Edge(copying, mixed.equals(softmax) ? next : mixed));
    }
    return graph;
  }

  private Box addLookup(int matches, Box softmax) {
    int row = softmax.row() + 1;
    Box text = add(new Box("text", 0, row, "training text", "part of the model", Palette.YELLOW));
    return add(
        new Box("lookup", 1, row, "lookup", matches + " matches", Palette.PURPLE), softmax, text);
  }

  private Box add(Box box, Box... inputs) {
    boxes.add(box);
    Stream.of(inputs).forEach(input -> edges.add(new Edge(input, box)));
    return box;
  }
}
