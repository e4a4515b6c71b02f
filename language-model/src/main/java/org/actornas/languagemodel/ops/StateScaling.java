package org.actornas.languagemodel.ops;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** Keeps the hidden state within bounds. */
public sealed interface StateScaling permits HiddenNormClip, StateNormalization {

  static StateScaling of(Normalization normalization, float maxNorm) {
    return switch (normalization) {
      case NONE -> new HiddenNormClip(maxNorm);
      case LAYER -> new StateNormalization(0);
      case BATCH -> new StateNormalization(1);
    };
  }

  /** Turns the mean of the cell's nodes, [H, B], into the next state. */
  HiddenNormClip.Clipped clip(Ops tf, Operand<TFloat32> mean);

  /** Turns the gradient of the state into that of the mean. */
  Operand<TFloat32> gradient(Ops tf, Operand<TFloat32> dh, HiddenNormClip.Clipped clipped);
}
