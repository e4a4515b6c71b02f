package org.actornas.languagemodel.form;

import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;

/** The 2N-1 decisions of a cell that has no parts. */
record PaperLayout() implements Layout {
  @Override
  public SearchSpace space(int nodes) {
    return RecurrentCell.space(nodes);
  }

  @Override
  public RecurrentCell model(Architecture architecture, CellOutput output) {
    return new RecurrentCell(architecture, output);
  }

  @Override
  public Architecture architecture(RecurrentCell model, int nodes) {
    if (!model.parts().equals(Parts.NONE)) {
      throw new InvalidArchitectureException(
          "'%s' has parts, which need nas.search-space.parts = true".formatted(model));
    }
    return model.architecture();
  }

  @Override
  public Optional<Group> group() {
    return Optional.empty();
  }

  @Override
  public Parts sharedParts() {
    return Parts.NONE;
  }

  @Override
  public boolean decidesDepth() {
    return false;
  }

  @Override
  public boolean hasGradients() {
    return true;
  }

  @Override
  public Wording wording() {
    return new Wording("", "");
  }

  @Override
  public String introduction(RecurrentCell model) {
    return "";
  }

  @Override
  public Map<String, Object> json(RecurrentCell model) {
    return Map.of();
  }
}
