package org.actornas.languagemodel.graph;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.types.TFloat32;

/** Scores minibatches of any size, without dropout and penalties. */
public final class EvaluationGraph {
  private final int hidden;
  private final List<Replica> replicas = new ArrayList<>();

  /** The part of the graph that scores one {@link Shard}. */
  private record Replica(TextInput text, Operand<TFloat32> totalLoss, Operand<TFloat32> carry) {}

  public EvaluationGraph(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Wiring wiring) {
    this.hidden = shape.state();
    LanguageModel model = new LanguageModel(scope, shape, maxHiddenNorm, weights, wiring);
    for (int i = 0; i < scope.shardsFor(shape); i++) {
      TextInput text = TextInput.create(scope.tf(), shape);
      Prediction prediction = model.predict(text);
      replicas.add(new Replica(text, prediction.totalLoss(), prediction.carry()));
    }
  }

  /**
   * Scores a minibatch. A long text can be scored in pieces. Each piece starts with the hidden
   * state at the end of the previous one.
   *
   * @param run the session run to use. If the graph has an {@code ArchitectureInput}, the caller
   *     must already have fed the cell
   * @param state the hidden state before the minibatch, [B, H] row-major
   * @param used the parts of the graph that are turned on
   */
  public MinibatchScore evaluate(Feeds run, Minibatch minibatch, float[] state, Parts used) {
    TextInput.check(minibatch, state, hidden);
    List<Shard> shards = Shard.divide(minibatch.batch(), replicas.size());
    if (shards.size() == 1) {
      run.useCallingThread(); // one forward pass has too few independent operations for a pool
    }
    for (int i = 0; i < shards.size(); i++) {
      Replica replica = replicas.get(i);
      replica.text().feed(run, shards.get(i), minibatch, state, used);
      run.fetch(replica.totalLoss()).fetch(replica.carry());
    }
    try (Result result = run.run()) {
      double totalLoss = 0;
      FloatBuffer carry = FloatBuffer.allocate(state.length);
      for (int i = 0; i < shards.size(); i++) {
        totalLoss += Feeds.scalar(result, 2 * i);
        carry.put(Feeds.array(result, 2 * i + 1));
      }
      return new MinibatchScore(totalLoss, minibatch.targets().length, carry.array());
    }
  }
}
