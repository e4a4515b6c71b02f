package org.actornas.languagemodel.form;

import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.InvalidArchitectureException;

/**
 * The parts of a language model around its cell. As text they follow the cell, as in {@code 0 0 1 +
 * gate + copying 1600}.
 *
 * @param lstm whether an LSTM takes the place of the cell
 * @param sizes the size of each part that the model has, in the order of {@link PartKind}
 */
public record Parts(boolean lstm, Map<PartKind, Integer> sizes) {
  public static final Parts NONE = new Parts(false, Map.of());

  static final String LSTM = "lstm";

  /**
   * Leaves out the parts of size 0.
   *
   * @throws InvalidArchitectureException if a part cannot have its size
   */
  public Parts {
    Map<PartKind, Integer> present = new TreeMap<>(sizes);
    present.values().removeIf(size -> size == 0);
    present.forEach(PartKind::require);
    sizes = Collections.unmodifiableMap(present);
  }

  /** The size of a part; 0 if the model lacks it. */
  public int size(PartKind part) {
    return sizes.getOrDefault(part, 0);
  }

  public boolean hasLookup() {
    return size(PartKind.LOOKUP) > 0;
  }

  public Parts with(PartKind part, int size) {
    Map<PartKind, Integer> other = new HashMap<>(sizes);
    other.put(part, size);
    return new Parts(lstm, other);
  }

  /** Whether the model has a cell, in place of the LSTM or as its residual layer. */
  public boolean hasCell() {
    return !lstm || size(PartKind.LAYER) > 0;
  }

  public Parts withLstm() {
    return new Parts(true, sizes);
  }

  /**
   * Adds the part that a text names, such as {@code copying 400}.
   *
   * @throws InvalidArchitectureException if there is no such part, or it is named twice
   */
  Parts plus(String text) {
    for (PartKind part : PartKind.values()) {
      OptionalInt named = part.read(text.strip().toLowerCase(Locale.ROOT));
      if (named.isPresent() && size(part) == 0 && part != PartKind.LAYER) {
        return with(part, named.getAsInt());
      }
    }
    throw new InvalidArchitectureException(
        "the part '%s' is unknown or repeated: expected %s, each at most once"
            .formatted(
                text.strip(),
                Stream.of(PartKind.values())
                    .map(PartKind::example)
                    .collect(Collectors.joining(", "))));
  }

  /** The text that follows the cell; empty without parts. */
  String suffix() {
    return joined(" + ", PartKind::text);
  }

  /** The words that follow "an LSTM" or "a cell"; empty without parts. */
  String phrases() {
    String all = joined(" ", PartKind::phrase);
    int first = all.indexOf(" that ") + 1;
    return all.substring(0, first)
        + all.substring(first).replace(" that ", ", and ").replaceAll(", and (?=.*, and )", ", ");
  }

  private String joined(String beforeEach, BiFunction<PartKind, Integer, String> words) {
    return sizes.entrySet().stream()
        .map(part -> beforeEach + words.apply(part.getKey(), part.getValue()))
        .collect(Collectors.joining());
  }
}
