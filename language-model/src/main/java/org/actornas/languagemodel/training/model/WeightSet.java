package org.actornas.languagemodel.training.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Named weights, immutable by convention.
 *
 * @param arrays the weights by name, in a fixed order
 */
public record WeightSet(Map<String, FloatArray> arrays) {
  public WeightSet {
    arrays = Collections.unmodifiableMap(new LinkedHashMap<>(arrays));
  }

  /**
   * Returns the array with the given name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public FloatArray get(String name) {
    FloatArray array = arrays.get(name);
    if (array == null) {
      throw new IllegalArgumentException(
          "no array '%s': there are %s".formatted(name, arrays.keySet()));
    }
    return array;
  }

  /**
   * Checks that the names and shapes of the weights match those of a cell.
   *
   * @throws IllegalArgumentException on a mismatch. The message names the wrong array
   */
  public void requireShape(CellShape shape) {
    Map<String, int[]> expected = shape.weights();
    expected.forEach(
        (name, dimensions) -> {
          int[] found = get(name).shape();
          if (!Arrays.equals(found, dimensions)) {
            throw new IllegalArgumentException(
                "array '%s' has shape %s: expected %s"
                    .formatted(name, Arrays.toString(found), Arrays.toString(dimensions)));
          }
        });
    if (arrays.size() != expected.size()) {
      throw new IllegalArgumentException(
          "the arrays are %s: expected %s".formatted(arrays.keySet(), expected.keySet()));
    }
  }
}
