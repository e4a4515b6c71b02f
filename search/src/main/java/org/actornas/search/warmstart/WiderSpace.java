package org.actornas.search.warmstart;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.results.NamedChoices;
import org.actornas.runs.results.NamedResult;

/** Compares two search spaces, and moves architectures from the earlier one to the wider one. */
public final class WiderSpace {

  /** The number of random architectures that test the conditions of the two spaces. */
  private static final int SAMPLES = 2000;

  private final SearchSpace earlier;
  private final SearchSpace wider;
  private final NamedChoices names;

  public WiderSpace(SearchSpace earlier, SearchSpace wider) {
    this.earlier = earlier;
    this.wider = wider;
    this.names = new NamedChoices(wider);
  }

  /**
   * Returns the architecture with the same names and values.
   *
   * @throws InvalidArchitectureException if the wider space has none
   */
  public Architecture translate(Architecture architecture) {
    earlier.require(architecture);
    return names.architecture(NamedResult.value(earlier.choicesOf(architecture)));
  }

  /** Says what the wider space lacks of the earlier one, in which some architectures were tried. */
  public Optional<String> loss(List<Architecture> tried) {
    for (int step = 0; step < earlier.size(); step++) {
      Decision old = earlier.decisions().get(step);
      if (IntStream.range(0, wider.size()).noneMatch(other -> covers(other, old))) {
        return Optional.of(
            "it lacks values that %s had, or gives them with other digits"
                .formatted(earlier.label(step)));
      }
    }
    Stream<Architecture> samples = IntStream.range(0, SAMPLES).mapToObj(i -> draw(earlier, i));
    try {
      Stream.concat(tried.stream(), samples).forEach(this::translate);
      return Optional.empty();
    } catch (InvalidArchitectureException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Translates an architecture without a result. The samples may have missed that it is lost. */
  public Architecture translateOrReplace(Architecture architecture) {
    try {
      return translate(architecture);
    } catch (InvalidArchitectureException e) {
      return draw(wider, architecture.hashCode());
    }
  }

  private static Architecture draw(SearchSpace space, int seed) {
    return space.draw(new CounterRandom(seed).at(CounterRandom.Purpose.ARCHITECTURE, 0));
  }

  private boolean covers(int step, Decision old) {
    Decision now = wider.decisions().get(step);
    int count = old.levels().count();
    // both ends and the size of a step determine a range
    IntStream levels =
        old.range().isPresent() && now.range().isPresent()
            ? IntStream.of(0, Math.min(1, count - 1), count - 1)
            : IntStream.range(0, count);
    return now.name().equals(old.name()) && levels.allMatch(level -> keeps(step, old, level));
  }

  /**
   * No value may be rounded. An integer must stay one, unless a list such as [0, 0.5] becomes a
   * range.
   */
  private boolean keeps(int step, Decision old, int level) {
    Decision now = wider.decisions().get(step);
    JsonNode value = NamedResult.value(old.value(level));
    int found = names.level(step, value);
    return found >= 0
        && (!value.isNumber()
            || NamedResult.value(now.value(found)).decimalValue().compareTo(value.decimalValue())
                == 0)
        && ((old.range().isEmpty() && now.range().isPresent())
            || NamedResult.value(now.value(found)).isIntegralNumber() == value.isIntegralNumber());
  }
}
