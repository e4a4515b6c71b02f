package org.actornas.languagemodel.recipe.onestage;

import java.util.List;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.recipe.PartsFinals;
import org.actornas.runs.FinalsResult;

/** Shows the one model that has kept the shared weights, and any yardstick. */
final class OneStageTable extends PartsFinals {
  OneStageTable(FinalsResult finals, Cells cells) {
    super(finals, cells);
  }

  @Override
  public boolean expectsYardstick() {
    return finals().models().stream().anyMatch(FinalsResult.Model::yardstick);
  }

  @Override
  public String effort() {
    return "about as much processor time";
  }

  @Override
  protected List<FinalsTable.Chart> charts(List<FinalsResult.Model> models) {
    return List.of();
  }

  @Override
  protected boolean shows(Column column, List<FinalsResult.Model> models) {
    return !column.equals(EARLY) && super.shows(column, models);
  }

  @Override
  protected String caption() {
    return "Batches counts the minibatches after the search, as one worker would need them. Final ppl is the validation perplexity.";
  }

  @Override
  protected String subject(FinalsResult.Model model) {
    return "The %s has".formatted(label(model));
  }

  @Override
  protected String label(FinalsResult.Model model) {
    if (model.yardstick()) {
      return "baseline model";
    }
    // The plain LSTM becomes the run's model if it does better.
    return finals().winner().equals(finals().yardstick()) ? "searched model" : "chosen model";
  }
}
