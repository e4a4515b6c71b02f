package org.actornas.recurrent.form;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/** The structure common to all cells of a search. In formulas, N is the number of cell nodes. */
public record Cells(int nodes, NodeForm nodeForm, CellOutput output) {
  public SearchSpace space() {
    return RecurrentCell.space(nodes);
  }

  public RecurrentCell cell(Architecture architecture) {
    return new RecurrentCell(architecture, output);
  }

  /** The content of {@code architecture.json}. */
  public String json(Architecture architecture) {
    return new ArchitectureJson(cell(architecture), nodeForm).text().strip();
  }
}
