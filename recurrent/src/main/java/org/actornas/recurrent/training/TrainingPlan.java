package org.actornas.recurrent.training;

import java.nio.file.Path;
import org.actornas.checkpoint.Identity;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.TrainingCheckpoints;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;

/**
 * A cell to train from scratch.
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
    ScratchSettings settings,
    SessionSettings session,
    Corpus corpus,
    Identity conditions) {

  /**
   * Returns the identity of the training run. A checkpoint can be resumed only if the identity
   * matches.
   */
  Identity identity() {
    return identity(conditions, cell, nodeForm);
  }

  static Identity identity(Identity conditions, RecurrentCell cell, NodeForm nodeForm) {
    return conditions.with(
        TrainingCheckpoints.CELL,
        cell.parts().lstm()
            ? cell.toString()
            : "%s (%s, %s)".formatted(cell, nodeForm.label(), cell.output().label()));
  }
}
