package org.actornas.languagemodel.recipe.retrain;

import java.util.List;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.Selection;
import org.actornas.runs.plan.Variants;

/**
 * The finals of cells without parts. The candidates enter by their rank, each in some variants if
 * there are choices.
 */
record CellContest(Cells cells, TrainingSettings training, List<Choice> choices)
    implements Contest {
  @Override
  public int fewestNodes() {
    return choices.contains(Choice.NODES) ? 1 : cells.nodes();
  }

  @Override
  public Variants variants(int vocabulary, double sharedWork, double closing) {
    CellVariants variants = new CellVariants(this, cells, training, vocabulary);
    return variants.priced(
        choices.isEmpty() ? List.of() : variants.all(nodes -> 2 * nodes - 1),
        sharedWork,
        closing,
        Selection.RANKED);
  }

  @Override
  public PartsCost cost(int vocabulary) {
    return PartsCost.FREE;
  }

  @Override
  public FinalsModels models(FinalsResult finals) {
    return new CellFinals(finals, cells);
  }
}
