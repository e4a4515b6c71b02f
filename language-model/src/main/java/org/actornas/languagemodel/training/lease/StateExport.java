package org.actornas.languagemodel.training.lease;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.languagemodel.export.BestCellFolder;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.work.Work;
import org.actornas.text.corpus.Corpus;

/** Exports the model in a saved state. It runs no test, so it needs no worker's device. */
public record StateExport(Recipe recipe, Trainings trainings, Corpus corpus) {

  /**
   * Writes the model into a folder.
   *
   * @param work any lease of the model
   */
  public void write(Work.TrainModel work, Path state, Path folder) throws IOException {
    LeasedModel model = LeasedModel.of(recipe, trainings, corpus, work);
    WeightSet weights = model.usableWeights(state);
    BestCellFolder.writeModel(
        folder, model.shape(), weights, model.settings().regularization().maxHiddenNorm(), corpus);
  }
}
