package org.actornas.recurrent.recipe;

import java.util.List;
import org.actornas.recurrent.form.Cells;
import org.actornas.runs.FinalsResult;

/** Shows the one model that has kept the shared weights, and any yardstick. */
final class OneStageFinals extends PartsFinals {
  OneStageFinals(FinalsResult finals, Cells cells) {
    super(finals, cells);
  }

  @Override
  public boolean keepsWeights() {
    return true;
  }

  @Override
  boolean shows(Column column, List<FinalsResult.Model> models) {
    return !column.equals(EARLY) && super.shows(column, models);
  }

  @Override
  String caption() {
    return "A * marks a model that was trained to the end. Batches counts its minibatches after the search, as one worker would need them. Final ppl is the perplexity on the validation split. The time in microseconds (us) is rough.";
  }

  @Override
  String introduction(FinalsResult.Model finalist) {
    return "model, " + name(finalist) + ", has";
  }
}
