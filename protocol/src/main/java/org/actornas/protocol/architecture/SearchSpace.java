package org.actornas.protocol.architecture;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The architectures that a search chooses from: a sequence of named decisions, each with its
 * choices.
 *
 * @param decisions one or more decisions, in sampling order
 */
public record SearchSpace(List<Decision> decisions) {
  private static final JsonMapper JSON = new JsonMapper();

  /**
   * A decision of an architecture.
   *
   * @param name any text. Decisions that share a name must have conditions that exclude each other
   * @param choices the possible values, which are strings, numbers, booleans or {@link
   *     JsonLiteral}s. There must be at least one. The choices of a {@link NumberRange} are the
   *     names of its bins
   * @param conditions the conditions that must all hold for the decision to be active
   */
  public record Decision(
      String name, List<Object> choices, List<Condition> conditions, @JsonIgnore Levels levels) {

    public Decision {
      choices = List.copyOf(choices);
      conditions = List.copyOf(conditions);
      if (choices.isEmpty()) {
        throw new IllegalArgumentException("the decision '" + name + "' has no choices");
      }
    }

    public Decision(String name, List<Object> choices, List<Condition> conditions) {
      this(name, choices, conditions, ListedLevels.of(choices));
    }

    public Decision(String name, NumberRange range, List<Condition> conditions) {
      this(name, range.bins(), conditions, range);
    }

    /** Creates an unconditional decision. */
    public Decision(String name, List<Object> choices) {
      this(name, choices, List.of());
    }

    /** Empty if the values are listed. */
    public Optional<NumberRange> range() {
      return levels instanceof NumberRange range ? Optional.of(range) : Optional.empty();
    }

    /** The value of a level, as the program gets it. */
    public Object value(int level) {
      return levels instanceof NumberRange range ? range.value(level) : choices.get(level);
    }

    /** The lowest and the highest value of some neighbouring choices, or their only value. */
    public List<String> ends(int first, int last) {
      return levels instanceof NumberRange range
          ? range.ends(first, last)
          : IntStream.of(first, last).distinct().mapToObj(i -> choices.get(i).toString()).toList();
    }

    /** Lists some choices for people. */
    private String text(Set<Integer> some) {
      return levels instanceof NumberRange range
              && !some.isEmpty()
              && Collections.max(some) - Collections.min(some) < some.size()
          ? range.bins(Collections.min(some), Collections.max(some)).toString()
          : some.stream()
              .map(one -> choices.get(one).toString())
              .collect(Collectors.joining(" or "));
    }
  }

  /**
   * Requires that an earlier decision is active and has one of the given choices.
   *
   * @param step the position of the earlier decision, from 0
   * @param values the indices of the choices that satisfy the condition, in ascending order
   */
  public record Condition(int step, Set<Integer> values) {
    public Condition {
      // the order of Set.copyOf differs between processes, and would show in JSON
      values = Collections.unmodifiableSortedSet(new TreeSet<>(values));
    }
  }

  public SearchSpace {
    decisions = List.copyOf(decisions);
    if (decisions.isEmpty()) {
      throw new IllegalArgumentException("a search space has at least one decision");
    }
    for (int step = 0; step < decisions.size(); step++) {
      Decision decision = decisions.get(step);
      for (Condition condition : decision.conditions()) {
        if (condition.step() < 0 || condition.step() >= step) {
          throw new IllegalArgumentException(
              "the decision '%s' can depend on earlier ones only".formatted(decision.name()));
        }
      }
    }
  }

  /** The number of decisions. */
  public int size() {
    return decisions.size();
  }

  /** The name of the decision at a step. */
  public String name(int step) {
    return decisions.get(step).name();
  }

  /** The names of the decisions in order, each only once. */
  public List<String> names() {
    return decisions.stream().map(Decision::name).distinct().toList();
  }

  /**
   * Returns a text that tells the decision at a step from all others. It is the name, unless
   * decisions share that name. The conditions then follow, as in {@code lr (optimizer = adam)}.
   */
  public String label(int step) {
    int[] namesakes =
        IntStream.range(0, size()).filter(other -> name(other).equals(name(step))).toArray();
    if (namesakes.length == 1) {
      return name(step);
    }
    String conditions = conditionsText(step);
    long alike =
        IntStream.of(namesakes)
            .filter(other -> other < step && conditionsText(other).equals(conditions))
            .count();
    return "%s (%s)%s".formatted(name(step), conditions, alike == 0 ? "" : " #" + (alike + 1));
  }

  private String conditionsText(int step) {
    return decisions.get(step).conditions().stream()
        .map(
            condition ->
                name(condition.step())
                    + " = "
                    + decisions.get(condition.step()).text(condition.values()))
        .collect(Collectors.joining(", "));
  }

  public Levels levels(int step) {
    return decisions.get(step).levels();
  }

  /** Returns this space with the bins of each range as listed choices. */
  public SearchSpace binned() {
    return new SearchSpace(
        decisions.stream()
            .map(
                one ->
                    one.range().isEmpty()
                        ? one
                        : new Decision(one.name(), one.choices(), one.conditions()))
            .toList());
  }

  /** Returns the architecture of the {@link #binned()} space that an architecture falls into. */
  public Architecture binned(Architecture architecture) {
    int[] values = architecture.decisions();
    Arrays.setAll(values, step -> levels(step).choice(values[step]));
    return Architecture.of(values);
  }

  /** Draws an architecture that falls into one of the {@link #binned()} space. */
  public Architecture drawIn(Architecture bins, RandomGenerator random) {
    int[] values = bins.decisions();
    Arrays.setAll(
        values,
        step ->
            levels(step) instanceof NumberRange range
                ? range.drawIn(values[step], random)
                : values[step]);
    return architecture(values);
  }

  /** The number of choices of the decision at a step. */
  public int choices(int step) {
    return decisions.get(step).choices().size();
  }

  /** Returns the text of choice number {@code value} for the decision at {@code step}. */
  public String choice(int step, int value) {
    return decisions.get(step).choices().get(value).toString();
  }

  /** The largest number of choices that any decision has. */
  public int maxChoices() {
    return decisions.stream().mapToInt(decision -> decision.choices().size()).max().orElseThrow();
  }

  /** Whether the space has no conditional decisions. */
  public boolean isUnconditional() {
    return decisions.stream().allMatch(decision -> decision.conditions().isEmpty());
  }

  /**
   * Returns which decisions are active for the given values. A decision is active if all its
   * conditions hold.
   */
  public boolean[] active(int[] values) {
    boolean[] active = new boolean[size()];
    // A finalist may have only the first decisions.
    for (int step = 0; step < Math.min(active.length, values.length); step++) {
      active[step] = isActive(step, active, values);
    }
    return active;
  }

  /** Whether a decision is active, given the earlier decisions. */
  private boolean isActive(int step, boolean[] active, int[] values) {
    for (Condition condition : decisions.get(step).conditions()) {
      int parent = condition.step();
      if (!active[parent] || !condition.values().contains(levels(parent).choice(values[parent]))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Checks that an architecture belongs to this space. An inactive decision must have the value 0.
   *
   * @throws InvalidArchitectureException if the architecture is outside the space. The message
   *     names the first invalid decision and says what was expected
   */
  public void require(Architecture architecture) {
    int[] values = architecture.decisions();
    if (values.length != size()) {
      throw new InvalidArchitectureException(
          "architecture %s has %d decisions: expected %d"
              .formatted(architecture, values.length, size()));
    }
    boolean[] active = active(values);
    for (int step = 0; step < size(); step++) {
      int last = active[step] ? levels(step).count() - 1 : 0;
      if (values[step] > last) {
        throw new InvalidArchitectureException(
            "decision %d (%s) is %d: expected %s"
                .formatted(step, name(step), values[step], last == 0 ? "0" : "0 to " + last));
      }
    }
  }

  /** Returns an architecture's choices, keyed by decision name. Inactive decisions are omitted. */
  public Map<String, Object> choicesOf(Architecture architecture) {
    int[] values = architecture.decisions();
    boolean[] active = active(values);
    Map<String, Object> choices = new LinkedHashMap<>();
    for (int step = 0; step < size(); step++) {
      if (active[step]) {
        choices.put(name(step), decisions.get(step).value(values[step]));
      }
    }
    return choices;
  }

  /**
   * The {@linkplain #choicesOf choices} of an architecture as a JSON object, such as {@code
   * {"layers":2,"units":16}}.
   */
  public String json(Architecture architecture) {
    return write(choicesOf(architecture));
  }

  /** Returns choice number {@code value} of the decision at {@code step} as the program gets it. */
  public String json(int step, int value) {
    return write(decisions.get(step).choices().get(value));
  }

  private static String write(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("choices can always be written", e);
    }
  }

  /**
   * Makes an architecture from a choice for each decision. If the conditions of a decision do not
   * hold, its choice is ignored.
   */
  public Architecture architecture(int[] choices) {
    int[] values = choices.clone();
    boolean[] active = new boolean[size()];
    for (int step = 0; step < values.length; step++) {
      active[step] = isActive(step, active, values);
      values[step] = active[step] ? values[step] : 0;
    }
    return Architecture.of(values);
  }

  /** Draws a random architecture. Each decision is drawn uniformly from its choices. */
  public Architecture draw(RandomGenerator random) {
    return architecture(
        decisions.stream().mapToInt(decision -> decision.levels().draw(random)).toArray());
  }

  /**
   * Picks an active decision at random and changes its choice. If the change activates other
   * decisions, their choices are drawn uniformly. If no decision has more than one choice, the
   * architecture is returned unchanged.
   */
  public Architecture mutate(Architecture architecture, RandomGenerator random) {
    int[] values = architecture.decisions();
    boolean[] before = active(values);
    int[] open =
        IntStream.range(0, size()).filter(step -> before[step] && choices(step) > 1).toArray();
    if (open.length == 0) {
      return architecture;
    }
    int changed = open[random.nextInt(open.length)];
    values[changed] = levels(changed).other(values[changed], random);
    for (int step = 0; step < values.length; step++) {
      values[step] = before[step] ? values[step] : levels(step).draw(random);
    }
    return architecture(values);
  }

  /** Whether it has so few architectures that a policy may rightly settle on one. */
  public boolean hasFewArchitectures() {
    return maxEntropy() < Math.log(8.5);
  }

  /**
   * The entropy of the architectures, in nats, if each decision is drawn uniformly. A decision
   * counts with the probability that it is active.
   */
  public double maxEntropy() {
    double[] active = new double[size()];
    for (int step = 0; step < active.length; step++) {
      List<Condition> conditions = decisions.get(step).conditions();
      // Several conditions can share an ancestor, which must count only once.
      active[step] =
          conditions.size() == 1
              ? active[conditions.get(0).step()] * probability(conditions)
              : probability(Requirements.of(decisions, conditions).conditions());
    }
    return IntStream.range(0, size())
        .mapToDouble(step -> active[step] * Math.log(choices(step)))
        .sum();
  }

  /** The probability that uniform choices meet conditions on different, active decisions. */
  private double probability(List<Condition> conditions) {
    return conditions.stream()
        .mapToDouble(condition -> (double) condition.values().size() / choices(condition.step()))
        .reduce(1, (a, b) -> a * b);
  }
}
