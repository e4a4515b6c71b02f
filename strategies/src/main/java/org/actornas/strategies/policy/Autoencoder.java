package org.actornas.strategies.policy;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** The encoder and decoder of an {@link EmbeddingNetwork}. An embedding is a row of n numbers. */
interface Autoencoder {
  /** Embeds one-hot architectures, [R, D * C], as [R, n]. */
  Operand<TFloat32> encode(Operand<TFloat32> choices);

  /** Returns what the predictor reads of embeddings, [R, {@link #width}]. */
  Operand<TFloat32> summary(Operand<TFloat32> embeddings);

  int width();

  /** The length of a step of gradient ascent on an embedding. */
  float stepLength();

  /** The mean log probability with which the decoder reconstructs a decision, a scalar. */
  Operand<TFloat32> logLikelihood(Operand<TFloat32> embeddings, Operand<TFloat32> choices);

  /**
   * Returns the likeliest decisions for S batches of embeddings, S * R * D values in this order.
   */
  Operand<TInt32> decode(List<Operand<TFloat32>> embeddings);
}
