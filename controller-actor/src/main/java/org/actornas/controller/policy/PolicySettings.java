package org.actornas.controller.policy;

/**
 * The settings of the policy network.
 *
 * @param hidden number of hidden units of the LSTM, 100 in the paper
 * @param temperature divides the logits, 5 in ENAS
 * @param tanhConstant c in {@code c * tanh(logits / temperature)}, 2.5 in ENAS
 * @param initialRange the initial weights are uniform in [-initialRange, initialRange]; 0.1 in ENAS
 * @param learningRate the learning rate of Adam
 */
public record PolicySettings(
    int hidden,
    float temperature,
    float tanhConstant,
    float initialRange,
    float learningRate,
    EntropyTerm entropy,
    ReconstructionTerm reconstruction) {

  /**
   * The entropy term, which makes the policy try more architectures.
   *
   * @param use where the entropy is used
   * @param weight the entropy coefficient; 0 disables the term
   */
  public record EntropyTerm(EntropyUse use, float weight) {}

  /**
   * The reconstruction loss L_Sup.
   *
   * @param form how L_Sup is computed
   * @param weight w in {@code L = L_PG + w * L_Sup}
   */
  public record ReconstructionTerm(ReconstructionForm form, float weight) {}
}
