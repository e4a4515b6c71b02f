package org.actornas.languagemodel.recipe.onestage;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.training.model.CellShape;

/**
 * Estimates the GPU memory of one worker's tensors, if the largest model wins. The constants are
 * fitted to peaks on a stand-in for CUDA, which {@code .ci/gpu DISTRIBUTION memory} measures.
 *
 * @param largest the model with all parts
 * @param models how many models train after the epochs
 * @param trained the tokens of a minibatch of training
 * @param compared the most tokens that the shared weights score at once
 * @param validated the tokens that the winner scores at once
 */
record OneStageMemory(CellShape largest, int models, long trained, long compared, long validated) {
  static final double GIB = 1 << 30;

  /** The weights and AdamW's two moments. They stay on the GPU while the winner trains. */
  private static final int SHARED_COPIES = 3;

  /** A model also has its averaged weights. */
  private static final int MODEL_COPIES = 4;

  /** The lookup reads the embeddings of so many tokens for each position. */
  private static final int LOOKED_UP = 32;

  /** The scratch space of a compiled program's matrix products. */
  private static final double WORKSPACE = GIB / 16;

  /** The allowance for CUDA's own memory, and for the reserve that TensorFlow leaves free. */
  private static final double OF_CUDA = 2.5 * GIB;

  /** The factor for the gaps between tensors, and for the error of the estimate. */
  private static final double WITH_GAPS = 1.4;

  /** The peak of all phases. */
  double bytes() {
    WeightsShape sizes = largest.sizes();
    double words = sizes.vocabulary();
    double lookup = sizes.parts().hasLookup() ? LOOKED_UP * sizes.embedding() : 0;
    double layer = (double) sizes.layerUnits() * largest.cell().nodes();
    // the floats for each token
    double toTrain = 3 * words + lookup + 25.0 * sizes.hidden() + 7 * layer;
    double toScore = 2.7 * words + lookup + 16.0 * sizes.hidden();

    double weights = (double) largest.parameters();
    double shared = (double) new CellShape(largest.cell(), sizes, true).parameters();
    double step = weights + (double) trained * toTrain; // with the gradients
    double winner = weights * models * MODEL_COPIES + Math.max(step, (double) validated * toScore);
    return WORKSPACE
        + Float.BYTES * (SHARED_COPIES * shared + Math.max(winner, (double) compared * toScore));
  }

  /** The size of the smallest card that suffices. */
  double cardBytes() {
    return OF_CUDA + WITH_GAPS * bytes();
  }
}
