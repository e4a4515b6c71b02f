package org.actornas.languagemodel.form;

import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/** The decisions of a search for a language model, and the model that they describe. */
public sealed interface Layout permits PaperLayout, PartsLayout, SingleLayout {

  /** One decision, whose only choice is this model. */
  static Layout of(RecurrentCell model) {
    return new SingleLayout(model);
  }

  /** The decisions of the paper, which wire one cell. */
  static Layout ofCell() {
    return new PaperLayout();
  }

  /** The decisions of the parts, the LSTM or a cell's depth, and the cell's wiring. */
  static Layout withParts() {
    return PartsLayout.COPYING_AND_GATE;
  }

  /** The decisions of the additions to one LSTM: its parts, and a cell as a residual layer. */
  static Layout ofAdditions(boolean hasLookup) {
    return PartsLayout.additions(hasLookup);
  }

  /** The model that is good on most texts, if the layout has a default. */
  default Optional<RecurrentCell> standard() {
    return Optional.empty();
  }

  /**
   * Decisions that come before those of the cell.
   *
   * @param name their name in charts
   * @param title their name in a sentence
   * @param size their number
   */
  record Group(String name, String title, int size) {}

  /**
   * The words that a report needs.
   *
   * @param qualifier follows the number of nodes
   * @param choices the sentences on the decisions before those of the cell, each after a space
   */
  record Wording(String qualifier, String choices) {}

  /** The search space for cells of N nodes, or of at most N if the layout {@link #decidesDepth}. */
  SearchSpace space(int nodes);

  /**
   * Reads an architecture of this layout.
   *
   * @throws InvalidArchitectureException if a choice does not exist
   */
  RecurrentCell model(Architecture architecture, CellOutput output);

  /**
   * Returns the decisions for a model.
   *
   * @param nodes the most nodes of the space, and at least those of the model
   * @throws InvalidArchitectureException if the space lacks one of the model's parts
   */
  Architecture architecture(RecurrentCell model, int nodes);

  /** The decisions before those of the cell; empty if there are none. */
  Optional<Group> group();

  /** The number of decisions before those of the cell. */
  default int leading() {
    return group().map(Group::size).orElse(0);
  }

  /** The parts that the shared weights have: each that a model may have, at its largest size. */
  Parts sharedParts();

  /** Whether a decision says how many nodes a cell has. */
  boolean decidesDepth();

  /** Whether each choice has a gradient, which the strategy darts needs. */
  boolean hasGradients();

  Wording wording();

  /** The sentence before a model's drawing is explained, with a space after it; may be empty. */
  String introduction(RecurrentCell model);

  /** The values of the decisions before the cell's, by their keys in the HTTP API. */
  Map<String, Object> json(RecurrentCell model);
}
