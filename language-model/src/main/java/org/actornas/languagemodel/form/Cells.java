package org.actornas.languagemodel.form;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * The structure common to all cells of a search. In formulas, N is the number of cell nodes.
 *
 * @param nodes N, or the most nodes of a cell if the layout {@linkplain Layout#decidesDepth decides
 *     the depth}
 */
public record Cells(int nodes, NodeForm nodeForm, CellOutput output, Layout layout) {
  /** Cells without parts. */
  public Cells(int nodes, NodeForm nodeForm, CellOutput output) {
    this(nodes, nodeForm, output, Layout.ofCell());
  }

  public SearchSpace space() {
    return layout.space(nodes);
  }

  public RecurrentCell cell(Architecture architecture) {
    return layout.model(architecture, output);
  }

  /**
   * Returns the decisions for a model of at most N nodes.
   *
   * @throws InvalidArchitectureException if the space lacks one of its parts
   */
  public Architecture architecture(RecurrentCell model) {
    return layout.architecture(model, nodes);
  }

  /** The content of {@code architecture.json}. */
  public String json(Architecture architecture) {
    return new ArchitectureJson(cell(architecture), nodeForm).text().strip();
  }

  /** Returns the LSTM with all additions of the layout, and a residual layer of N nodes. */
  public RecurrentCell largest() {
    return RecurrentCell.lstm(layout.sharedParts())
        .withLayer(Architecture.of(new int[2 * nodes - 1]));
  }

  /** Says how many nodes a cell has if it may have so few, as in "up to 4 nodes". */
  public String depth(int fewest) {
    return (fewest < nodes ? "up to " : "") + nodes + (nodes == 1 ? " node" : " nodes");
  }
}
