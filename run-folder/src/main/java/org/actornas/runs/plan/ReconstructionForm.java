package org.actornas.runs.plan;

import org.actornas.protocol.log.Labelled;

/** How L_Sup, the reconstruction loss on buffered architectures, is computed. */
public enum ReconstructionForm implements Labelled {
  /** Mean negative log-likelihood of the decisions with teacher forcing. */
  NLL,
  /**
   * The loss in the code that Adam &amp; Lorraine published. It passes probabilities instead of
   * logits to the cross-entropy, and leaves out the first decision.
   */
  SOFTMAX_CE,
  /** A decoder LSTM reconstructs the decisions from the final hidden state. */
  AUTOENCODE,
  /** Linear layers reconstruct all earlier decisions from each hidden state. */
  RECALL;
}
