package org.actornas.languagemodel.recipe;

import java.util.Map;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.runs.FinalsResult;

/** What the reader of a run needs to know of its {@link Recipe}: its models, sizes and words. */
public interface RecipeFacts {

  RecipeName name();

  Cells cells();

  /** Whether the run chooses its model. Otherwise it trains a given one further. */
  default boolean searches() {
    return true;
  }

  /** The settings for each training of one model. */
  TrainingSettings training();

  /** The size of the LSTM with which the winner is compared. */
  LstmSize lstm();

  /** Whether a model of the search may contain its training text. */
  default boolean mayLookUp() {
    return cells().layout().sharedParts().hasLookup();
  }

  /** Whether the search would offer a lookup if the user asked for it. */
  default boolean lacksLookup() {
    return searches() && cells().layout().standard().isPresent() && !mayLookUp();
  }

  /** The sizes of shared training. */
  TrainingSettings.Sizes sharedSizes();

  ModelSettings sharedModel(int vocabulary);

  /** Describes the recipe for people, as in "cells of 12 nodes, 64 hidden units, SGD". */
  String description();

  /** Describes what applies to the training of one given model. */
  default String trainingDescription() {
    return training().sizing().description() + ", " + training().method().title();
  }

  /**
   * The sizes that a run's page lists, by name and in their order.
   *
   * @param hidden H of the shared model
   */
  Map<String, String> sizeFacts(int hidden);

  /** A search without finals, as in a study, retrains its cells from scratch in any recipe. */
  Wording wording(boolean hasFinals);

  FinalsModels models(FinalsResult finals);

  /**
   * Whether the run trains one given model from random weights. That training follows the schedule
   * of its optimizer, and ends at the limits in {@link #training}.
   */
  default boolean trainsFromScratch() {
    return false;
  }
}
