package org.actornas.tensorflow;

/** The number format of the factors in the language model's matrix products. */
public enum Precision {
  FLOAT32,
  /** Factors and results have 8 significant bits. Sums, weights and all else stay float32. */
  BFLOAT16
}
