package org.actornas.search.config;

import com.typesafe.config.ConfigObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.search.text.Printable;

/**
 * The keys {@code objectives} and {@code constraints}.
 *
 * @param objectives empty for the problem's own
 */
public record Goals(List<Objective> objectives, List<Constraint> constraints) {

  /** The predictor keeps a model for each objective and constraint. */
  private static final int MOST = 8;

  static final Setting<Goals> KEYS =
      Setting.record(
          Goals.class,
          list(
              "objectives",
              "{ name = accuracy, goal = max }",
              Set.of("name", "goal"),
              Goals::objective),
          list(
              "constraints",
              "{ name = params, max = 1e6 }",
              Set.of("name", "min", "max"),
              Goals::constraint));

  /** Applies the keys to a problem's own objectives. */
  public Objectives over(Objectives own) {
    List<Objective> all = objectives.isEmpty() ? own.all() : objectives;
    return new Objectives(all.get(0), own.span(), all.subList(1, all.size()), constraints);
  }

  private static <T> Key<List<T>> list(
      String path, String example, Set<String> keys, BiFunction<String, ConfigObject, T> read) {
    return new Key<>(
        path,
        "a list of at most %d entries, such as [%s]".formatted(MOST, example),
        List.of(),
        (config, key) -> {
          Map<String, T> all = new LinkedHashMap<>();
          for (ConfigObject entry : config.getObjectList(key)) {
            try {
              String name = text(entry, "name");
              require(
                  !name.isBlank() && keys.containsAll(entry.keySet()),
                  "expected an entry such as " + example);
              require(
                  all.put(name, read.apply(name, entry)) == null,
                  "another entry has this name. Write one entry for each number");
            } catch (IllegalArgumentException e) {
              throw new InvalidValueException(
                  Printable.of(
                      "%s is wrong: %s".formatted(WrittenValue.hocon(entry), e.getMessage())));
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

  private static String text(ConfigObject entry, String key) {
    return entry.containsKey(key) ? entry.toConfig().getString(key) : "";
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
