package org.actornas.languagemodel.graph;

import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.languagemodel.scan.TimeLoop;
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

  /** The tensors to fetch. */
  private record Fetched(Operand<TFloat32> logProbabilities, Operand<TFloat32> carry) {}

  private final TextInput text;
  private final Fetched ofTargets;
  private final Fetched ofVocabulary;
  private final Fetched ofSingleStep;

  public InferenceGraph(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring) {
    this.text = TextInput.create(scope, shape);
    LanguageModel model = new LanguageModel(scope, shape, maxHiddenNorm, weights, wiring);
    Prediction any = model.predict(text);
    Prediction single =
        model.predict(
            new TextInput(
                shape,
                TimeLoop.singleStep(scope.tf()),
                text.tokens(),
                text.targets(),
                text.carry(),
                text.parts()));
    this.ofTargets = new Fetched(any.logLikelihoods(), any.carry());
    this.ofVocabulary = new Fetched(any.logProbabilities(), ofTargets.carry());
    this.ofSingleStep = new Fetched(single.logProbabilities(), single.carry());
  }

  /**
   * Reads a minibatch.
   *
   * @param state the hidden state before it, [B, H]
   */
  public Predicted run(Session session, Minibatch minibatch, float[] state, Scores scores) {
    Fetched fetched =
        scores == Scores.TARGETS ? ofTargets : minibatch.steps() == 1 ? ofSingleStep : ofVocabulary;
    try (Feeds run = new Feeds(session)) {
      Shard whole = new Shard(0, minibatch.batch(), minibatch.batch());
      text.feed(run, whole, minibatch, state, text.shape().parts());
      try (Result result = run.fetch(fetched.logProbabilities()).fetch(fetched.carry()).run()) {
        return new Predicted(Feeds.array(result, 0), Feeds.array(result, 1));
      }
    }
  }
}
