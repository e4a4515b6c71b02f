package org.actornas.languagemodel.ops;

import java.util.List;

/**
 * The name, size and role of an array of weights. AdamW takes its initial values, the length of its
 * steps and its decay from the role.
 *
 * @param size [rows, columns] of a matrix, with a row for each input; [n] of a bias
 * @param gain a factor on the initial values of a matrix, and on the steps
 * @param beginsAtZero whether the weights have no effect before AdamW's first step
 */
public record WeightSpec(
    String name, List<Integer> size, Role role, float gain, boolean beginsAtZero) {
  public enum Role {
    /** A row for each token of the vocabulary. */
    WORDS,
    MATRIX,
    BIAS
  }

  public static WeightSpec words(String name, int vocabulary, int columns, float gain) {
    return new WeightSpec(name, List.of(vocabulary, columns), Role.WORDS, gain, false);
  }

  public static WeightSpec matrix(String name, int inputs, int outputs, float gain) {
    return new WeightSpec(name, List.of(inputs, outputs), Role.MATRIX, gain, false);
  }

  public static WeightSpec bias(String name, int size) {
    return new WeightSpec(name, List.of(size), Role.BIAS, 1, true);
  }

  public WeightSpec fromZero() {
    return new WeightSpec(name, size, role, gain, true);
  }

  public int rows() {
    return role == Role.BIAS ? 1 : size.get(0);
  }

  public int columns() {
    return size.get(size.size() - 1);
  }

  public int[] dimensions() {
    return size.stream().mapToInt(Integer::intValue).toArray();
  }
}
