package org.actornas.recurrent.recipe;

import java.util.List;
import java.util.Optional;
import org.actornas.recurrent.cell.PartModel;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.Layout;
import org.actornas.recurrent.form.PartKind;
import org.actornas.recurrent.form.PartsLayout;
import org.actornas.recurrent.training.Choice;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.recurrent.training.model.LstmSize;
import org.actornas.recurrent.training.model.Sizing;

/**
 * How a language model is searched and trained. Other code asks {@link #keepsWeights} and the
 * components: the {@link Layout} of the cells, the {@link Sizing} and the {@link TrainingMethod} of
 * the training, and the {@link Contest}.
 *
 * @param training the settings for all training from scratch
 * @param lstm the size of the LSTM with which the winner is compared
 */
public record Recipe(
    RecipeName name, Cells cells, TrainingSettings training, LstmSize lstm, Contest contest) {
  /**
   * Builds the recipe that some settings amount to.
   *
   * @param named the name that the user has given; empty if the settings give it
   * @param choices what the finals decide besides the wiring
   * @param timeWeight how much a model is charged for the time of its parts
   * @param stepCost the device that the recipe one-stage assumes
   */
  public static Recipe of(
      Optional<RecipeName> named,
      Cells cells,
      TrainingSettings training,
      LstmSize lstm,
      List<Choice> choices,
      float timeWeight,
      StepCost stepCost) {
    if (named.equals(Optional.of(RecipeName.ONE_STAGE))) {
      Sizing keys = training.sizing();
      TrainingSettings common =
          training.with(
              new Sizing.Common(
                  keys.embedding(), keys.givenHidden().orElse(0), keys.bound(), cells.largest()));
      return new Recipe(
          RecipeName.ONE_STAGE,
          cells,
          common,
          lstm,
          new OneStageContest(cells, common, timeWeight, stepCost, lstm != LstmSize.NONE));
    }
    boolean hasParts = cells.layout() instanceof PartsLayout;
    return new Recipe(
        named.orElseGet(() -> RecipeName.of(training.sizing().bound().isPresent(), hasParts)),
        cells,
        training,
        lstm,
        hasParts
            ? new PartsContest(
                cells, training, choices, timeWeight, training.sizing().sizesLstmAlike(lstm))
            : new CellContest(cells, training, choices));
  }

  /** Returns the LSTM with which a model is compared. */
  public CellShape lstmBeside(CellShape model) {
    return training.sizing().lstmBeside(model, lstm);
  }

  /**
   * Whether the winner keeps the shared weights, which then have the sizes and the method of its
   * training.
   */
  public boolean keepsWeights() {
    return contest instanceof OneStageContest;
  }

  /** The kind of device whose speed the estimates assume. */
  public StepCost stepCost() {
    return contest instanceof OneStageContest oneStage ? oneStage.stepCost() : StepCost.CPU;
  }

  /** Returns the shape of shared weights that the winner {@linkplain #keepsWeights keeps}. */
  public CellShape sharedShape(int vocabulary) {
    return new CellShape(
        cells.largest(),
        training.shape(cells.largest(), cells.nodeForm(), vocabulary).sizes(),
        true);
  }

  /** Whether a model of the search may contain its training text. */
  public boolean mayLookUp() {
    return cells.layout().sharedParts().size(PartKind.LOOKUP) > 0;
  }

  /** Whether size, vocabulary and regularization may follow from the text. */
  public boolean fitsToText() {
    return keepsWeights() || training.sizing().bound().isPresent();
  }

  /** Whether finalists may have other sizes than the configuration gives. */
  public boolean choosesSizes() {
    return !contest.choices().isEmpty() || training.sizing().givenHidden().isEmpty();
  }

  /**
   * Whether a model may read earlier tokens again, and so predicts the beginning of a stream badly.
   */
  public boolean remembersTokens() {
    return !PartModel.remembered(cells.layout().sharedParts()).isEmpty();
  }

  /** Describes the components for people, as in "cells of 12 nodes, 64 hidden units, SGD". */
  public String description() {
    Layout layout = cells.layout();
    return (keepsWeights()
            ? "one LSTM%4$s and a residual cell of %1$s%2$d node%3$s, %5$s"
            : "cells of %s%d node%s%s, %s")
        .formatted(
            contest.fewestNodes() < cells.nodes() ? "up to " : "",
            cells.nodes(),
            cells.nodes() == 1 ? "" : "s",
            layout.wording().qualifier(),
            trainingDescription());
  }

  /** Describes what applies to the training of one given model. */
  public String trainingDescription() {
    return training.sizing().description() + ", " + training.method().title();
  }
}
