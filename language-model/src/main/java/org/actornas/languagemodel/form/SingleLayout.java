package org.actornas.languagemodel.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;

/** The layout of a run that trains one given model. */
record SingleLayout(RecurrentCell only) implements Layout {

  @Override
  public SearchSpace space(int nodes) {
    return new SearchSpace(
        List.of(new SearchSpace.Decision("model", List.<Object>of(only.toString()))));
  }

  @Override
  public RecurrentCell model(Architecture architecture, CellOutput output) {
    return only;
  }

  @Override
  public Architecture architecture(RecurrentCell model, int nodes) {
    if (!model.equals(only)) {
      throw new InvalidArchitectureException("this run trains only '%s'".formatted(only));
    }
    return Architecture.of(0);
  }

  @Override
  public Optional<Group> group() {
    return Optional.of(new Group("model", "the model", 1));
  }

  @Override
  public Parts sharedParts() {
    return only.parts();
  }

  @Override
  public boolean decidesDepth() {
    return false;
  }

  @Override
  public boolean hasGradients() {
    return false;
  }

  @Override
  public Layout.Wording wording() {
    return new Layout.Wording("", "");
  }

  @Override
  public String introduction(RecurrentCell model) {
    return Layout.withParts().introduction(model);
  }

  @Override
  public Map<String, Object> json(RecurrentCell model) {
    return model.parts().equals(Parts.NONE) ? Map.of() : Layout.ofAdditions(true).json(model);
  }
}
