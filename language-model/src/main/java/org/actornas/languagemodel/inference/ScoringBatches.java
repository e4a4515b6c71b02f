package org.actornas.languagemodel.inference;

import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.actornas.languagemodel.graph.InferenceGraph.Predicted;
import org.actornas.languagemodel.graph.InferenceGraph.Scores;
import org.actornas.text.corpus.Minibatch;

/** Scores texts side by side, because each time step has a fixed cost that its streams share. */
record ScoringBatches(ExportedModel model, ExportedModel.State start) {
  private static final int BATCH = 32;

  /** The tokens between two places at which states are compared. */
  private static final int STRIDE = 64;

  /**
   * The fewest tokens of a section of a long text. A model forgets its first state in a part of
   * them.
   */
  private static final int SECTION = 32 * STRIDE;

  /** More sections need more corrections, and fewer ones make a slow batch. */
  private static final int SECTIONS = 16;

  /** If a model remembers more tokens, the rest of the text runs as one stream. */
  private static final int MOST_CORRECTED = 256 * STRIDE;

  /** States agree if they differ by less. */
  private static final float TOLERANCE = 1e-5f;

  /** A place in a text, and the model's state there. */
  static final class Cursor {
    final int[] ids;

    /** Receives the log probability of the token after each place. */
    final float[] scores;

    private float[] carry;
    private int at;
    private int end;

    private Cursor(int[] ids, float[] scores, float[] carry, int at, int end) {
      this.ids = ids;
      this.scores = scores;
      this.carry = carry;
      this.at = at;
      this.end = end;
    }

    private int left() {
      return end - at;
    }
  }

  /**
   * Returns a cursor at the first token of a text, which is given. It will score some of the later
   * ones.
   */
  Cursor cursor(int[] ids, int count) {
    return new Cursor(ids, new float[ids.length - 1], start.carry(), 0, count);
  }

  /** Moves each cursor to its end. */
  void advance(List<Cursor> cursors) {
    for (List<Cursor> similar :
        batches(cursors.stream().sorted(Comparator.comparingInt(Cursor::left)).toList())) {
      List<Cursor> batch = new ArrayList<>(similar);
      batch.removeIf(one -> one.left() == 0);
      while (!batch.isEmpty()) {
        step(batch, Math.min(batch.get(0).left(), model.steps(batch.size())));
        batch.removeIf(one -> one.left() == 0);
      }
    }
  }

  private void step(List<Cursor> batch, int steps) {
    Predicted result = run(batch, steps, Scores.TARGETS);
    for (int row = 0; row < batch.size(); row++) {
      Cursor one = batch.get(row);
      one.carry = row(result.carry(), row, batch.size());
      for (int step = 0; step < steps; step++) {
        one.scores[one.at++] = result.logProbabilities()[step * batch.size() + row];
      }
    }
  }

  /** Passes each cursor to an action, with the log probabilities of its next token, [V]. */
  void predict(List<Cursor> cursors, BiConsumer<Cursor, float[]> action) {
    for (List<Cursor> batch : batches(cursors)) {
      float[] all = run(batch, 1, Scores.VOCABULARY).logProbabilities();
      for (int row = 0; row < batch.size(); row++) {
        action.accept(batch.get(row), row(all, row, batch.size()));
      }
    }
  }

  /**
   * Scores all tokens of one text after the first.
   *
   * <p>The sections of a long text run side by side, each from a zero state. Each cursor then goes
   * on into the next section and corrects its scores, until it has the state that was there before.
   * So the scores are those of one pass, up to rounding.
   */
  float[] scores(int[] ids) {
    Cursor exact = cursor(ids, 0);
    int sections = Math.min(SECTIONS, exact.scores.length / SECTION);
    if (sections > 1) {
      exact = inSections(exact, sections, exact.scores.length / sections / STRIDE * STRIDE);
    }
    exact.end = exact.scores.length;
    advance(List.of(exact));
    return exact.scores;
  }

  /** Returns the cursor up to which the scores are exact. */
  private Cursor inSections(Cursor first, int sections, int length) {
    List<Cursor> cursors = new ArrayList<>(List.of(first));
    for (int section = 1; section < sections; section++) {
      cursors.add(new Cursor(first.ids, first.scores, start.carry(), section * length, 0));
    }
    Map<Integer, float[]> states = new HashMap<>();
    int corrected = Math.min(length, MOST_CORRECTED);
    for (int done = 0; done < length; done += STRIDE) {
      stride(cursors);
      if (done < corrected) {
        cursors.forEach(one -> states.put(one.at, one.carry));
      }
    }
    Cursor last = cursors.remove(sections - 1);
    for (int done = 0; done < corrected; done += STRIDE) {
      stride(cursors);
      cursors.removeIf(one -> agree(one.carry, Objects.requireNonNull(states.get(one.at))));
    }
    return cursors.isEmpty() ? last : cursors.get(0);
  }

  private void stride(List<Cursor> cursors) {
    cursors.forEach(one -> one.end = one.at + STRIDE);
    advance(cursors);
  }

  private static boolean agree(float[] one, float[] other) {
    return IntStream.range(0, one.length)
        .allMatch(i -> Math.abs(one[i] - other[i]) <= TOLERANCE * Math.max(1, Math.abs(one[i])));
  }

  private Predicted run(List<Cursor> batch, int steps, Scores scores) {
    int size = batch.size();
    int[] inputs = new int[steps * size];
    int[] targets = new int[inputs.length];
    FloatBuffer carry = FloatBuffer.allocate(size * batch.get(0).carry.length);
    for (int row = 0; row < size; row++) {
      Cursor one = batch.get(row);
      carry.put(one.carry);
      for (int step = 0; step < steps; step++) {
        inputs[step * size + row] = one.ids[one.at + step];
        targets[step * size + row] = one.ids[one.at + step + 1];
      }
    }
    IntFunction<IntBuffer> before = row -> IntBuffer.wrap(batch.get(row).ids, 0, batch.get(row).at);
    return model.run(
        new Minibatch(
            steps, size, inputs, targets, model.history(before, before, start.isExcerpt())),
        carry.array(),
        scores);
  }

  private static List<List<Cursor>> batches(List<Cursor> all) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + BATCH)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + BATCH)))
        .toList();
  }

  static float[] row(float[] matrix, int row, int rows) {
    int columns = matrix.length / rows;
    return Arrays.copyOfRange(matrix, row * columns, (row + 1) * columns);
  }
}
