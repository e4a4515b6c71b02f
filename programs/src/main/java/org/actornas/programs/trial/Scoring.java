package org.actornas.programs.trial;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objectives;

/**
 * Says which numbers of a trial count.
 *
 * @param named whether the main objective has a name of its own. Otherwise it is the reward, or
 *     minus the loss
 * @param patterns by the name of a number or of the step. Nothing else is read under such a name
 * @param units the unit that the user has declared for a number, by its name
 * @param stopsEarly whether trials are compared at their steps
 */
public record Scoring(
    Objectives objectives,
    boolean named,
    String stepName,
    TrialSettings.Score score,
    Map<String, LinePattern> patterns,
    Map<String, String> units,
    boolean stopsEarly) {
  /** The last reward or loss. */
  public static final Scoring DEFAULT =
      new Scoring(Objectives.REWARD, false, "step", TrialSettings.Score.LAST);

  public static final String REWARD = "reward";
  public static final String LOSS = "loss";

  public Scoring(Objectives objectives, boolean named, String stepName, TrialSettings.Score score) {
    this(objectives, named, stepName, score, Map.of(), Map.of(), false);
  }

  /** Whether the values before the last one can change the result. */
  public boolean usesSteps() {
    return stopsEarly || score == TrialSettings.Score.BEST;
  }

  /**
   * Whether the last reward or loss is the whole result, so that no {@code MetricAccumulator} is
   * needed.
   */
  public boolean takesLastReward() {
    return !named
        && !objectives.hasTradeOffs()
        && score == TrialSettings.Score.LAST
        && patterns.isEmpty();
  }

  /** The names under which the main objective may come. */
  public List<String> mainNames() {
    return named ? List.of(objectives.main().name()) : List.of(REWARD, LOSS);
  }

  /** The name of the main objective among some numbers. */
  public String mainName(Map<String, Double> numbers) {
    return named ? objectives.main().name() : numbers.containsKey(REWARD) ? REWARD : LOSS;
  }

  /** The reward for some numbers; NaN if they lack the main objective. */
  public double reward(Map<String, Double> numbers) {
    String name = mainName(numbers);
    double value = numbers.getOrDefault(name, Double.NaN);
    return !named && name.equals(LOSS) ? -value : -objectives.main().cost(value);
  }

  /** The objectives and constraints that the user has named. */
  public List<String> names() {
    return objectives.names().stream().filter(name -> named || !name.equals(REWARD)).toList();
  }

  /** The {@link #names} that have no pattern. */
  public List<String> labels() {
    return names().stream().filter(name -> !patterns.containsKey(name)).toList();
  }

  /** The names of all numbers that may count. */
  public Set<String> wanted() {
    return Stream.concat(names().stream(), mainNames().stream()).collect(Collectors.toSet());
  }

  /**
   * The keys of an object whose last value must be usable. The best step of a named objective
   * counts whatever follows.
   */
  public List<String> resultKeys() {
    if (!named) {
      return mainNames();
    }
    return score == TrialSettings.Score.BEST
        ? List.of()
        : labels().stream().filter(List.of(REWARD, LOSS)::contains).limit(1).toList();
  }
}
