package org.actornas.runs.plan;

/**
 * The settings of the policy network.
 *
 * @param hidden the number of hidden units of the LSTM, 100 in the paper
 * @param initialRange the bound on the initial weights, 0.1 in ENAS. They are drawn uniformly from
 *     [-initialRange, initialRange]
 * @param learningRate the learning rate of Adam
 */
public record PolicySettings(
    int hidden,
    Logits logits,
    float initialRange,
    float learningRate,
    EntropyTerm entropy,
    ReconstructionTerm reconstruction) {

  /** The settings of a policy with the logits of ENAS. */
  public PolicySettings(
      int hidden,
      float temperature,
      float tanhConstant,
      float initialRange,
      float learningRate,
      EntropyTerm entropy,
      ReconstructionTerm reconstruction) {
    this(
        hidden,
        new Logits(temperature, tanhConstant, false),
        initialRange,
        learningRate,
        entropy,
        reconstruction);
  }

  /**
   * How the output layers give the logits.
   *
   * @param temperature the divisor of the logits, 5 in ENAS
   * @param tanhConstant the factor c in {@code c * tanh(logits / temperature)}, 2.5 in ENAS
   * @param ordered whether choices that are numbers have a normal distribution over their order
   */
  public record Logits(float temperature, float tanhConstant, boolean ordered) {}

  /**
   * The entropy term, which makes the policy try more architectures.
   *
   * @param use whether the entropy is part of the reward or of the loss
   * @param weight the entropy coefficient; 0 disables the term
   */
  public record EntropyTerm(EntropyUse use, float weight) {}

  /**
   * The reconstruction loss L_Sup.
   *
   * @param form how L_Sup is computed
   * @param weight the factor that multiplies L_Sup before it is added to the policy gradient loss
   */
  public record ReconstructionTerm(ReconstructionForm form, float weight) {}
}
