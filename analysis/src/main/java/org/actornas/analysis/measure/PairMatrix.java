package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

/**
 * A symmetric matrix without its diagonal: a number for each pair of n items.
 *
 * @param size the number of items, n
 * @param values the numbers for the pairs (0, 1), (0, 2), ..., (1, 2), ...; callers must not change
 *     the array
 */
@SuppressWarnings("ArrayRecordComponent")
record PairMatrix(int size, double[] values) {

  static <T> PairMatrix of(List<T> items, ToDoubleBiFunction<T, T> value) {
    return parallel(items, () -> value);
  }

  /**
   * Computes rows in parallel. Each row gets a function of its own, so the function need not be
   * thread-safe.
   */
  static <T> PairMatrix parallel(List<T> items, Supplier<ToDoubleBiFunction<T, T>> value) {
    int size = items.size();
    double[] values =
        IntStream.range(0, size)
            .parallel()
            .mapToObj(
                i -> {
                  ToDoubleBiFunction<T, T> ofRow = value.get();
                  return IntStream.range(i + 1, size)
                      .mapToDouble(j -> ofRow.applyAsDouble(items.get(i), items.get(j)))
                      .toArray();
                })
            .flatMapToDouble(Arrays::stream)
            .toArray();
    return new PairMatrix(size, values);
  }

  boolean isConstant() {
    return Arrays.stream(values).allMatch(value -> value == values[0]);
  }

  /** Returns the full [n, n] matrix, with zeros on the diagonal. */
  double[][] square() {
    double[][] square = new double[size][size];
    int pair = 0;
    for (int i = 0; i < size; i++) {
      for (int j = i + 1; j < size; j++) {
        square[i][j] = values[pair];
        square[j][i] = values[pair++];
      }
    }
    return square;
  }
}
