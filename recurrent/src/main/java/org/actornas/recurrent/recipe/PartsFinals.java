package org.actornas.recurrent.recipe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.recurrent.form.Cells;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.FinalsResult.Model;

/** Shows finalists with parts by their text, and leaves out the settings that all have. */
sealed class PartsFinals extends FinalsModels permits OneStageFinals {
  PartsFinals(FinalsResult finals, Cells cells) {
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
  Model comparable(Model model) {
    if (!model.yardstick() || finals().models().stream().filter(Model::yardstick).count() > 1) {
      return model;
    }
    Map<String, Double> numbers = new HashMap<>(model.numbers());
    numbers.remove(EARLY.key());
    return new Model(model.architecture(), true, model.minibatches(), numbers);
  }

  /** The names need the room. The time comes last, where a narrow terminal leaves it out. */
  @Override
  boolean shows(Column column, List<Model> models) {
    return !column.equals(TIME) && models.stream().map(column::text).distinct().count() > 1;
  }

  @Override
  List<String> lastValues(Model model) {
    return List.of(isChosen(model) ? FINAL.text(model) : NONE, TIME.text(model));
  }

  @Override
  String name(Model model) {
    if (model.yardstick()) {
      return "plain LSTM";
    }
    return (cell(model).parts().lstm() ? "" : "cell ") + cell(model);
  }

  @Override
  String introduction(Model finalist) {
    return "finalist, " + name(finalist) + ", has";
  }
}
