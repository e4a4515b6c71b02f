package org.actornas.worker.cell;

import org.actornas.protocol.weights.WeightsShape;
import org.actornas.worker.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.types.TFloat32;

/** Scores minibatches of any size, without dropout and penalties. */
public final class EvaluationGraph {
  private final TextInput text;
  private final Operand<TFloat32> totalLoss;
  private final Operand<TFloat32> carry;

  public EvaluationGraph(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring) {
    this.text = TextInput.create(scope.tf(), shape.hidden());
    LanguageModel model = new LanguageModel(scope, shape, maxHiddenNorm, weights, wiring, text);
    this.totalLoss = model.softmax().total();
    this.carry = model.carry();
  }

  /**
   * Scores a minibatch. A long text can be scored in pieces. Each piece starts with the hidden
   * state at the end of the previous one.
   *
   * @param run the session run to use. If the graph has an {@link ArchitectureInput}, the caller
   *     must already have fed the cell
   * @param state the hidden state before the minibatch, [B, H] row-major
   */
  public MinibatchScore evaluate(Feeds run, Minibatch minibatch, float[] state) {
    text.feed(run, minibatch, state);
    try (Result result = run.fetch(totalLoss).fetch(carry).run()) {
      return new MinibatchScore(
          Feeds.scalar(result, 0), minibatch.targets().length, Feeds.array(result, 1));
    }
  }
}
