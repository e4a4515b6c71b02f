package org.actornas.search.local;

import java.nio.file.Path;
import org.actornas.checkpoint.Identity;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.training.TrainingCheckpoints;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;

/**
 * A model to train.
 *
 * @param directory the folder for the files of the training: checkpoints/, tensorboard/ and best/
 * @param cell the cell to train
 * @param nodeForm what the nodes of the cell compute
 * @param session the device and the threads
 * @param corpus the text to train on
 * @param conditions identifies the corpus and the settings
 */
public record TrainingPlan(
    Path directory,
    RecurrentCell cell,
    NodeForm nodeForm,
    TrainingSettings settings,
    SessionSettings session,
    Corpus corpus,
    Identity conditions) {

  /**
   * Returns the identity of the training run. A checkpoint can be resumed only if the identity
   * matches.
   */
  Identity identity() {
    return TrainingCheckpoints.identity(conditions, cell, nodeForm);
  }
}
