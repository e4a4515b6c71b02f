package org.actornas.recurrent.cell;

import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.types.TFloat32;

/**
 * Predicts tokens with the layers and the inputs of a training. Several threads can run it at once.
 */
public final class InferenceGraph {
  /** The log probabilities to compute. */
  public enum Scores {
    /** Those of the targets, [T, B]. */
    TARGETS,
    /** Those of all tokens, [B, T, V]. */
    VOCABULARY
  }

  /**
   * The result of one run.
   *
   * @param carry the hidden state after the minibatch, [B, H]
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
  public record Predicted(float[] logProbabilities, float[] carry) {}

  private final TextInput text;
  private final Operand<TFloat32> ofTargets;
  private final Operand<TFloat32> ofVocabulary;
  private final Operand<TFloat32> carry;

  public InferenceGraph(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring) {
    this.text = TextInput.create(scope.tf(), shape);
    Prediction prediction =
        new LanguageModel(scope, shape, maxHiddenNorm, weights, wiring).predict(text);
    this.ofTargets = prediction.logLikelihoods();
    this.ofVocabulary = prediction.logProbabilities();
    this.carry = prediction.carry();
  }

  /**
   * Reads a minibatch.
   *
   * @param state the hidden state before it, [B, H]
   */
  public Predicted run(Session session, Minibatch minibatch, float[] state, Scores scores) {
    try (Feeds run = new Feeds(session)) {
      Shard whole = new Shard(0, minibatch.batch(), minibatch.batch());
      text.feed(run, whole, minibatch, state, text.shape().parts());
      try (Result result =
          run.fetch(scores == Scores.TARGETS ? ofTargets : ofVocabulary).fetch(carry).run()) {
        return new Predicted(Feeds.array(result, 0), Feeds.array(result, 1));
      }
    }
  }
}
