package org.actornas.runs.results;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;

/** Finds the architectures of a search space by their names and values. Not thread-safe. */
public final class NamedChoices {

  /** Lets {@code 1} equal {@code 1.0}, and {@code 0.001} equal {@code 1e-3}. */
  private static final Comparator<JsonNode> BY_VALUE =
      (one, other) ->
          one.isNumber() && other.isNumber()
              ? one.decimalValue().compareTo(other.decimalValue())
              : one.equals(other) ? 0 : 1;

  private final SearchSpace space;
  private final Map<Integer, List<JsonNode>> choices = new HashMap<>();
  private final Map<String, Integer> indices = new HashMap<>();

  public NamedChoices(SearchSpace space) {
    this.space = space;
  }

  /**
   * Returns the architecture that has exactly these choices. Their order does not matter.
   *
   * @throws InvalidArchitectureException if the space has none; the message says why
   */
  public Architecture architecture(JsonNode recorded) {
    int[] values = new int[space.size()];
    Arrays.setAll(values, step -> level(step, recorded.path(space.name(step))));
    Optional<String> misfit = misfit(recorded, values);
    if (misfit.isPresent()) {
      throw new InvalidArchitectureException(misfit.get());
    }
    return space.architecture(values);
  }

  /** Returns the level of a value in a decision; -1 if the decision lacks the value. */
  public int level(int step, JsonNode value) {
    SearchSpace.Decision decision = space.decisions().get(step);
    if (decision.levels() instanceof NumberRange range) {
      return value.isNumber() ? range.levelOf(value.decimalValue()).orElse(-1) : -1;
    }
    List<JsonNode> all =
        choices.computeIfAbsent(
            step, any -> decision.choices().stream().map(NamedResult::value).toList());
    String text = value.toString();
    return indices.computeIfAbsent(
        step + " " + text,
        any ->
            IntStream.range(0, all.size())
                .filter(i -> all.get(i).equals(BY_VALUE, value))
                .boxed()
                .min(Comparator.comparing(i -> !all.get(i).toString().equals(text)))
                .orElse(-1));
  }

  private Optional<String> misfit(JsonNode recorded, int[] values) {
    boolean[] active = space.active(values);
    Set<String> names = new HashSet<>();
    for (int step = 0; step < values.length; step++) {
      String name = space.name(step);
      if (active[step] && values[step] < 0) {
        return Optional.of(
            recorded.has(name)
                ? "%s has no choice %s".formatted(name, recorded.get(name))
                : "the results do not say which choice of %s they had".formatted(name));
      }
      if (active[step]) {
        names.add(name);
      }
    }
    return recorded.properties().stream()
        .map(Map.Entry::getKey)
        .filter(name -> !names.contains(name))
        .findFirst()
        .map(name -> "the results depend on %s, which this search does not choose".formatted(name));
  }
}
