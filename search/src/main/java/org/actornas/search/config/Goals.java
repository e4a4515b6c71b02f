package org.actornas.search.config;

import com.typesafe.config.ConfigObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.actornas.programs.trial.LinePattern;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Units;
import org.actornas.search.text.Printable;
import org.actornas.strategies.steering.CostTable;
import org.actornas.strategies.steering.SteeringBound;

/**
 * The keys {@code objectives} and {@code constraints}.
 *
 * @param objectiveEntries empty for the problem's own
 */
public record Goals(
    List<Entry<Objective>> objectiveEntries, List<Entry<Constraint>> constraintEntries) {
  /**
   * An objective or a constraint, and the pattern that finds its number.
   *
   * @param unit the unit to which printed values are converted
   * @param steering the known costs of a constraint that steers, of which there may be none
   */
  public record Entry<T>(
      String name,
      T goal,
      Optional<LinePattern> pattern,
      Optional<String> unit,
      Optional<List<CostTable.Term>> steering) {}

  /** The predictor keeps a model for each objective and constraint. */
  private static final int MOST = 8;

  static final Setting<Goals> KEYS =
      Setting.record(
          Goals.class,
          list(
              "objectives",
              "{ name = accuracy, goal = max }",
              Set.of("name", "goal", "pattern", "unit"),
              Goals::objective),
          list(
              "constraints",
              "{ name = params, max = 1e6 }",
              Set.of(
                  "name", "min", "max", "pattern", "unit", WrittenCost.STEER, WrittenCost.ESTIMATE),
              Goals::constraint));

  static final Key<Optional<LinePattern>> STEP_PATTERN =
      new Key<>(
          "evaluation.step-pattern",
          "a regular expression in quotes, such as \"^Round ([0-9]+)\"",
          List.of(),
          (config, key) -> {
            try {
              return Optional.of(config.getString(key))
                  .filter(text -> !text.isEmpty())
                  .map(LinePattern::of);
            } catch (IllegalArgumentException e) {
              throw new InvalidValueException(Printable.of(String.valueOf(e.getMessage())));
            }
          },
          any -> true);

  public List<Objective> objectives() {
    return goals(objectiveEntries);
  }

  public List<Constraint> constraints() {
    return goals(constraintEntries);
  }

  public List<String> steeringNames() {
    return constraintEntries.stream()
        .filter(entry -> entry.steering().isPresent())
        .map(Entry::name)
        .toList();
  }

  /** The constraints that steer the search. */
  public List<SteeringBound> steering(SearchSpace space) {
    return constraintEntries.stream()
        .flatMap(
            entry ->
                entry
                    .steering()
                    .map(terms -> new SteeringBound(space, entry.goal(), terms))
                    .stream())
        .toList();
  }

  static <T> List<T> goals(List<Entry<T>> entries) {
    return entries.stream().map(Entry::goal).toList();
  }

  /** Returns a new map of the patterns, by the names of their numbers. */
  public Map<String, LinePattern> patterns() {
    Map<String, LinePattern> patterns = new LinkedHashMap<>();
    Stream.concat(objectiveEntries.stream(), constraintEntries.stream())
        .forEach(
            entry -> entry.pattern().ifPresent(one -> patterns.putIfAbsent(entry.name(), one)));
    return patterns;
  }

  /** Returns the declared units, by the names of their numbers. */
  public Map<String, String> units() {
    Map<String, String> units = new LinkedHashMap<>();
    Stream.concat(objectiveEntries.stream(), constraintEntries.stream())
        .forEach(entry -> entry.unit().ifPresent(one -> units.putIfAbsent(entry.name(), one)));
    return units;
  }

  /** Reports patterns and units that could not be applied. */
  static void checkPatterns(SettingsReader keys) {
    for (String path : List.of("objectives", "constraints")) {
      keys.compare(
          path,
          "evaluation.kind",
          (List<Entry<?>> entries, ProblemKind kind) ->
              (kind.reads(ProblemKind.Keys.COMMAND) && !kind.reads(ProblemKind.Keys.SUPERNET))
                  || entries.stream()
                      .allMatch(entry -> entry.pattern().isEmpty() && entry.unit().isEmpty()),
          "expected no pattern or unit with nas.evaluation.kind = %s, which returns its numbers by name. A pattern reads the output of kind = command");
    }
    keys.compare(
        "constraints",
        "objectives",
        (List<Entry<Constraint>> constraints, List<Entry<Objective>> objectives) -> {
          Map<String, LinePattern> first = new Goals(objectives, constraints).patterns();
          return constraints.stream()
              .allMatch(
                  entry ->
                      entry.pattern().stream()
                          .allMatch(own -> own.equals(first.get(entry.name()))));
        },
        "an objective of the same name has another pattern. Write the pattern once, or use two names");
    keys.compare(
        "constraints",
        "objectives",
        (List<Entry<Constraint>> constraints, List<Entry<Objective>> objectives) -> {
          Map<String, String> first = new Goals(objectives, constraints).units();
          return constraints.stream()
              .allMatch(
                  entry ->
                      entry.unit().stream().allMatch(own -> own.equals(first.get(entry.name()))));
        },
        "an objective of the same name has another unit. Write the unit once");
  }

  /** Applies the keys to a problem's own objectives. */
  public Objectives over(Objectives own) {
    List<Objective> all = objectiveEntries.isEmpty() ? own.all() : objectives();
    return new Objectives(all.get(0), own.span(), all.subList(1, all.size()), constraints());
  }

  private static <T> Key<List<Entry<T>>> list(
      String path, String example, Set<String> keys, BiFunction<String, ConfigObject, T> read) {
    return new Key<>(
        path,
        "a list of at most %d entries, such as [%s]".formatted(MOST, example),
        List.of(),
        (config, key) -> {
          Map<String, Entry<T>> all = new LinkedHashMap<>();
          for (ConfigObject entry : config.getObjectList(key)) {
            try {
              String name = text(entry, "name");
              require(
                  !name.isBlank() && keys.containsAll(entry.keySet()),
                  "expected an entry such as " + example);
              Entry<T> parsed =
                  new Entry<>(
                      name,
                      read.apply(name, entry),
                      pattern(entry),
                      unit(entry),
                      WrittenCost.steering(name, entry, config));
              require(
                  all.put(name, parsed) == null,
                  "another entry has this name. Write one entry for each number");
            } catch (IllegalArgumentException e) {
              throw new InvalidValueException(
                  Printable.of(
                      "%s is wrong: %s"
                          .formatted(
                              WrittenValue.hocon(entry.withoutKey(WrittenCost.ESTIMATE)),
                              e.getMessage())));
            }
          }
          return List.copyOf(all.values());
        },
        all -> all.size() <= MOST);
  }

  private static Objective objective(String name, ConfigObject entry) {
    String goal = text(entry, "goal");
    require(goal.matches("min|max"), "expected goal = min or goal = max");
    Objective objective =
        new Objective(name, goal.equals("min") ? Objective.Goal.MIN : Objective.Goal.MAX, -1);
    require(
        !objective.measuresReward() || goal.equals("max"),
        "a reward has goal = max. Print the number under another name");
    return objective;
  }

  private static Constraint constraint(String name, ConfigObject entry) {
    double min =
        entry.containsKey("min")
            ? WrittenRange.number(entry, "min").doubleValue()
            : Double.NEGATIVE_INFINITY;
    double max =
        entry.containsKey("max")
            ? WrittenRange.number(entry, "max").doubleValue()
            : Double.POSITIVE_INFINITY;
    require(Double.isFinite(min) || Double.isFinite(max), "expected min, max or both");
    require(min <= max, "expected a min that is not above max");
    return new Constraint(name, min, max);
  }

  private static Optional<LinePattern> pattern(ConfigObject entry) {
    return Optional.ofNullable(entry.get("pattern"))
        .map(
            value -> {
              require(value.unwrapped() instanceof String, "expected a pattern in quotes");
              return LinePattern.of(text(entry, "pattern"));
            });
  }

  private static Optional<String> unit(ConfigObject entry) {
    String unit = text(entry, "unit");
    require(
        unit.isEmpty() || Units.isKnown(unit),
        "expected a unit of time or size, such as ms, s, MB or GiB");
    return Optional.of(unit).filter(Units::isKnown);
  }

  private static String text(ConfigObject entry, String key) {
    return entry.containsKey(key) ? entry.toConfig().getString(key) : "";
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
