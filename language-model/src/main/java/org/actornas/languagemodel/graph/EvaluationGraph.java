package org.actornas.languagemodel.graph;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.types.TFloat32;

/** Scores minibatches without dropout and penalties. A compiled graph compiles for each size. */
final class EvaluationGraph {
  private final boolean isCpu;
  private final int hidden;
  private final List<TextInput> texts = new ArrayList<>(); // one for each shard

  /** For each number of shards from 1: the total loss and the last state of each. */
  private final List<Computation> computations = new ArrayList<>();

  /**
   * @param remembers whether several architectures read the same minibatch
   */
  EvaluationGraph(GraphScope scope, WeightsShape shape, LanguageModel model, boolean remembers) {
    this.isCpu = scope.isCpu();
    this.hidden = shape.state();
    List<Operand<TFloat32>> results = new ArrayList<>();
    for (int i = 0; i < scope.shardsFor(shape.normalization()); i++) {
      TextInput text = TextInput.create(scope, shape);
      texts.add(remembers ? text.remembering() : text);
      Prediction prediction = model.predict(texts.getLast());
      results.addAll(List.of(prediction.totalLoss(), prediction.carry()));
      computations.add(scope.computation(results, List.of()));
    }
  }

  /**
   * Scores a minibatch. A long text can be scored in pieces. Each piece starts with the hidden
   * state at the end of the previous one.
   *
   * @param state the hidden state before the minibatch, [B, H] row-major
   * @param used the parts of the graph that are turned on
   */
  MinibatchScore evaluate(Feeds run, Minibatch minibatch, float[] state, Parts used) {
    TextInput.check(minibatch, state, hidden);
    List<Shard> shards = Shard.divide(minibatch.batch(), texts.size());
    if (shards.size() == 1) {
      run.useCallingThread(); // one forward pass has too few independent operations for a pool
    }
    for (int i = 0; i < shards.size(); i++) {
      Shard shard = shards.get(i);
      texts.get(i).feed(run, isCpu ? shard : shard.onAllCores(), minibatch, state, used);
    }
    try (Result result = computations.get(shards.size() - 1).run(run)) {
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
