package org.actornas.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.JsonLiteral;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.strategies.proposal.ProposalFailedException;
import org.jspecify.annotations.Nullable;

/** Lets the user's strategy choose the architectures of a search. */
record StrategyCalls(Strategy strategy, SearchSpace space) implements Explorer, Strategy.Space {
  /** Creates the strategy that a configuration names. */
  public static final class Adapter extends OwnStrategy.Adapter {
    @Override
    protected Explorer adapt(Class<?> type, SearchSpace space) throws ReflectiveOperationException {
      return new StrategyCalls(
          type.asSubclass(Strategy.class).getConstructor().newInstance(), space);
    }
  }

  @Override
  public Map<String, List<@Nullable Object>> choices() {
    Map<String, List<@Nullable Object>> choices = new LinkedHashMap<>();
    for (SearchSpace.Decision decision : space.decisions()) {
      if (decision.range().isEmpty()) {
        choices.put(decision.name(), plain(decision.choices()));
      }
    }
    return choices;
  }

  private static List<@Nullable Object> plain(List<Object> choices) {
    List<@Nullable Object> plain = new ArrayList<>();
    choices.forEach(choice -> plain.add(JavaValues.plain(choice)));
    return plain;
  }

  @Override
  public int capacity() {
    return OwnStrategy.RESULTS;
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    double belowComplete = OwnStrategy.belowComplete(population);
    List<Strategy.Result> results =
        population.stream()
            .map(
                member ->
                    new Strategy.Result(
                        choices(member.architecture()),
                        member.wasStopped()
                            ? Math.min(member.reward(), belowComplete)
                            : member.reward()))
            .toList();
    return random -> proposal(results, random);
  }

  private Architecture proposal(List<Strategy.Result> results, RandomGenerator random) {
    try {
      return architecture(strategy.propose(results, this, random));
    } catch (RuntimeException e) {
      String own = strategy.getClass().getNestHost().getName();
      String place =
          Arrays.stream(e.getStackTrace())
              .filter(frame -> frame.getClassName().startsWith(own))
              .findFirst()
              .map(StackTraceElement::toString)
              .orElse(own);
      throw new ProposalFailedException(
          strategy.getClass().isHidden() ? own : strategy.getClass().getName(),
          "%s at %s".formatted(e, place),
          e);
    }
  }

  @Override
  public Choices draw(RandomGenerator random) {
    return choices(space.draw(random));
  }

  @Override
  public Choices mutate(Choices parent, RandomGenerator random) {
    return choices(space.mutate(architecture(parent), random));
  }

  private Choices choices(Architecture architecture) {
    return JavaValues.choices(space.choicesOf(architecture));
  }

  /** Converts the user's choices to an architecture, which stores the index of each choice. */
  private Architecture architecture(Choices choices) {
    int[] values = new int[space.size()];
    Map<String, @Nullable Object> rounded = new LinkedHashMap<>(choices.values());
    for (int step = 0; step < values.length; step++) {
      Object choice = choices.values().get(space.name(step));
      if (space.levels(step) instanceof NumberRange range) {
        Optional<Integer> level =
            Optional.ofNullable(choice).flatMap(JsonLiteral::number).flatMap(range::levelOf);
        if (level.isPresent() && space.active(values)[step]) {
          values[step] = level.get();
          rounded.put(space.name(step), JavaValues.plain(range.value(level.get())));
        }
      } else if (choices.has(space.name(step))) {
        values[step] = indexOf(step, choice);
      }
    }
    Architecture architecture = space.architecture(values);
    if (!Objects.equals(
        JavaValues.comparable(choices(architecture).values()), JavaValues.comparable(rounded))) {
      throw new IllegalArgumentException(
          "the strategy proposes %s, which does not fit the decisions. %s would fit"
              .formatted(choices, choices(architecture)));
    }
    return architecture;
  }

  /** Returns the index of a choice, or 0 if the decision lacks it. */
  private int indexOf(int step, @Nullable Object choice) {
    Object wanted = JavaValues.comparable(choice);
    List<Object> all = space.decisions().get(step).choices();
    return IntStream.range(0, all.size())
        .filter(
            index ->
                Objects.equals(wanted, JavaValues.comparable(JavaValues.plain(all.get(index)))))
        .findFirst()
        .orElse(0);
  }
}
