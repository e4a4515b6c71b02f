package org.actornas.languagemodel.recipe.retrain;

import java.util.List;
import java.util.Optional;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.FinalsResult.Model;

/** Shows finalists by their depth, settings and decisions. */
final class CellFinals extends FinalsModels {
  CellFinals(FinalsResult finals, Cells cells) {
    super(finals, cells, new Words("cell", "the chosen ones", List.of("cell")));
  }

  @Override
  public Optional<Model> found() {
    return Optional.empty();
  }

  @Override
  protected Model comparable(Model model) {
    return model;
  }

  @Override
  protected boolean shows(Column column, List<Model> models) {
    return true;
  }

  @Override
  protected List<String> lastValues(Model model) {
    return List.of(model.architecture());
  }

  @Override
  protected String name(Model model) {
    if (model.yardstick()) {
      return "LSTM";
    }
    int nodes = cell(model).nodes();
    return nodes == 1 ? "1 node" : nodes + " nodes";
  }

  @Override
  protected String introduction(Model finalist) {
    return "cell has " + name(finalist) + ",";
  }
}
