package org.actornas.deploy.training;

import java.nio.file.Path;
import org.actornas.checkpoint.Identity;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.search.config.SearchConfig;

/**
 * A cell to train from scratch.
 *
 * @param directory the folder for the files of the training: checkpoints/, tensorboard/ and best/
 * @param cell the cell to train
 * @param nodeForm what the nodes of the cell compute
 * @param config the settings of the training, and the device on which it runs
 * @param corpus the text to train on
 */
public record TrainingPlan(
    Path directory, RecurrentCell cell, NodeForm nodeForm, SearchConfig config, Corpus corpus) {

  /**
   * Returns the identity of the training run. A checkpoint can be resumed only if the identity
   * matches.
   */
  Identity identity() {
    return config
        .trainingOf(corpus.hash())
        .with("the cell", "%s (%s, %s)".formatted(cell, nodeForm.label(), cell.output().label()));
  }
}
