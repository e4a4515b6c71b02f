package org.actornas.languagemodel.recipe.retrain;

import java.util.List;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.recipe.PartsFinals;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.Variants;

/**
 * The finals of a search with parts, whose controller has decided the depth too.
 *
 * @param timeWeight see {@link PartsCost#weight}
 * @param hasPlainLstm whether the plain LSTM of the search space is the yardstick
 */
record PartsContest(
    Cells cells,
    TrainingSettings training,
    List<Choice> choices,
    float timeWeight,
    boolean hasPlainLstm)
    implements Contest {
  @Override
  public int fewestNodes() {
    return 1;
  }

  @Override
  public Variants variants(int vocabulary, double sharedWork, double closing) {
    CellVariants variants = new CellVariants(this, cells, training, vocabulary);
    int decisions = cells.space().size();
    return variants.priced(
        variants.all(nodes -> decisions),
        sharedWork,
        closing,
        new PartsSelection(cells, cost(vocabulary), hasPlainLstm));
  }

  @Override
  public PartsCost cost(int vocabulary) {
    CellShape lstm = training.shape(RecurrentCell.lstm(Parts.NONE), cells.nodeForm(), vocabulary);
    return new PartsCost(lstm.parameters(), timeWeight);
  }

  @Override
  public FinalsModels models(FinalsResult finals) {
    return new PartsFinals(finals, cells);
  }
}
