package org.actornas.languagemodel.graph;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.CellsInput;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** Scores {@value #CELLS} cells on one minibatch, in one call of a compiled program. */
public final class CellsEvaluation {
  /** The logits of more cells would need more memory than a step of training does. */
  public static final int CELLS = 4;

  private final CellsInput cells;
  private final TextInput text;
  private final Computation computation;

  /**
   * @param weightsOf reads the weights, with the edges of given ids
   */
  public CellsEvaluation(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      Function<List<Operand<TInt32>>, CellWeights> weightsOf) {
    Ops tf = scope.tf();
    this.cells = new CellsInput(tf, shape.nodes(), CELLS);
    this.text = TextInput.create(scope, shape);
    Prediction prediction =
        new LanguageModel(scope, shape, maxHiddenNorm, weightsOf.apply(cells.edges()), cells)
            .predict(text);
    Operand<TFloat32> byCell = // [T, K, B]
        tf.reshape(
            prediction.logLikelihoods(),
            tf.stack(List.of(text.steps(), tf.constant(CELLS), tf.constant(-1))));
    this.computation =
        scope.computation(
            List.of(tf.math.neg(tf.reduceSum(byCell, tf.array(0, 2))), prediction.carry()),
            List.of());
  }

  /** Whether cells can stand side by side. Batch normalization would mix their streams. */
  public static boolean suits(GraphScope scope, WeightsShape shape) {
    return scope.isCompiled()
        && shape.nodes() > 1
        && shape.parts().equals(Parts.NONE)
        && shape.normalization() != Normalization.BATCH;
  }

  /**
   * Scores at most {@value #CELLS} cells.
   *
   * @param depth the number of their first nodes that count
   * @param states the hidden state of each cell before the minibatch, [B, H] row-major
   */
  public List<MinibatchScore> evaluate(
      Feeds run, List<RecurrentCell> scored, int depth, Minibatch minibatch, List<float[]> states) {
    int size = states.getFirst().length;
    FloatBuffer state = FloatBuffer.allocate(CELLS * size);
    states.forEach(state::put);
    List<RecurrentCell> padded = new ArrayList<>(scored);
    padded.addAll(Collections.nCopies(CELLS - scored.size(), scored.getFirst()));
    int streams = CELLS * minibatch.batch();
    Minibatch repeated =
        new Minibatch(
            minibatch.steps(),
            streams,
            repeated(minibatch.inputs(), minibatch.batch()),
            repeated(minibatch.targets(), minibatch.batch()));
    TextInput.check(repeated, state.array(), text.shape().state());
    text.feed(run, new Shard(0, streams, streams), repeated, state.array(), Parts.NONE);
    try (Result result = computation.run(cells.feed(run, padded, depth, minibatch.batch()))) {
      float[] losses = Feeds.array(result, 0);
      float[] carry = Feeds.array(result, 1);
      return IntStream.range(0, scored.size())
          .mapToObj(
              k ->
                  new MinibatchScore(
                      losses[k],
                      minibatch.targets().length,
                      Arrays.copyOfRange(carry, k * size, (k + 1) * size)))
          .toList();
    }
  }

  /** Turns tokens [T, B] into [T, K, B]. */
  private static int[] repeated(int[] tokens, int batch) {
    int[] all = new int[CELLS * tokens.length];
    Arrays.setAll(all, at -> tokens[at / (CELLS * batch) * batch + at % batch]);
    return all;
  }
}
