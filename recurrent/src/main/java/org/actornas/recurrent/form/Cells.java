package org.actornas.recurrent.form;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * The structure common to all cells of a search. In formulas, N is the number of cell nodes.
 *
 * @param hasParts whether the search decides the {@link Parts} too. N is then the most nodes of a
 *     cell
 */
public record Cells(int nodes, NodeForm nodeForm, CellOutput output, boolean hasParts) {
  /** Cells without parts. */
  public Cells(int nodes, NodeForm nodeForm, CellOutput output) {
    this(nodes, nodeForm, output, false);
  }

  public SearchSpace space() {
    return hasParts ? PartsSpace.of(nodes) : RecurrentCell.space(nodes);
  }

  /** The number of decisions before those of the cell. */
  public int leading() {
    return hasParts ? PartsSpace.LEADING : 0;
  }

  public RecurrentCell cell(Architecture architecture) {
    return RecurrentCell.ofSearch(architecture, output);
  }

  /**
   * Returns the decisions for a model of at most N nodes.
   *
   * @throws InvalidArchitectureException if the space lacks one of its parts
   */
  public Architecture architecture(RecurrentCell model) {
    if (!hasParts && !model.parts().equals(Parts.NONE)) {
      throw new InvalidArchitectureException(
          "'%s' has parts, which need nas.search-space.parts = true".formatted(model));
    }
    return hasParts ? PartsSpace.architecture(model, nodes) : model.architecture();
  }

  /** The content of {@code architecture.json}. */
  public String json(Architecture architecture) {
    return new ArchitectureJson(cell(architecture), nodeForm).text().strip();
  }
}
