package org.actornas.languagemodel.recipe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.form.Cells;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.FinalsResult.Model;

/** Shows finalists with parts by their text, and leaves out the settings that all have. */
public class PartsFinals extends FinalsModels {
  public PartsFinals(FinalsResult finals, Cells cells) {
    super(
        finals,
        cells,
        new Words(
            "finalist",
            "those that were trained to the end. Their final ppl on the validation split decides",
            List.of(FINAL.head(), TIME.head())));
  }

  @Override
  public Optional<Model> found() {
    return finals().models().stream().filter(one -> !one.yardstick() && isChosen(one)).findFirst();
  }

  /** A single LSTM skips the short rounds, so its first test comes after a longer training. */
  @Override
  protected Model comparable(Model model) {
    if (!model.yardstick() || finals().models().stream().filter(Model::yardstick).count() > 1) {
      return model;
    }
    Map<String, Double> numbers = new HashMap<>(model.numbers());
    numbers.remove(EARLY.key());
    return new Model(model.architecture(), true, model.minibatches(), numbers);
  }

  /** The names need the room. The time comes last, where a narrow terminal leaves it out. */
  @Override
  protected boolean shows(Column column, List<Model> models) {
    return !column.equals(TIME) && models.stream().map(column::text).distinct().count() > 1;
  }

  @Override
  protected List<String> lastValues(Model model) {
    return List.of(isChosen(model) ? FINAL.text(model) : NONE, TIME.text(model));
  }

  @Override
  protected String name(Model model) {
    if (model.yardstick()) {
      return "plain LSTM";
    }
    return (cell(model).parts().lstm() ? "" : "cell ") + cell(model);
  }

  @Override
  protected String introduction(Model finalist) {
    return "finalist, " + name(finalist) + ", has";
  }
}
