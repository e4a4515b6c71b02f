package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.search.text.Printable;
import org.actornas.strategies.steering.CostTable;

/**
 * One term of a constraint's {@code estimate}.
 *
 * @param number counts from 1
 */
record WrittenCost(String constraint, int number, ConfigValue term) implements When.Owner {
  static final String ESTIMATE = "estimate";
  static final String STEER = "steer";
  private static final String EXAMPLE = "{ value = 300, when = { depth = [2, 3] } }";

  /**
   * Reads the terms of a constraint. Returns nothing if it does not steer, and an empty list if it
   * has no table.
   */
  static Optional<List<CostTable.Term>> steering(String name, ConfigObject entry, Config config) {
    ConfigValue table = entry.get(ESTIMATE);
    ConfigValue steer = entry.get(STEER);
    if (steer != null && !(steer.unwrapped() instanceof Boolean)) {
      throw new IllegalArgumentException("expected steer = true or steer = false");
    }
    if (table != null && !(table instanceof ConfigList list && !list.isEmpty())) {
      throw new IllegalArgumentException("expected an estimate such as [" + EXAMPLE + "]");
    }
    List<CostTable.Term> terms =
        table instanceof ConfigList written ? terms(name, written, config) : List.of();
    return steers(entry) ? Optional.of(terms) : Optional.empty();
  }

  private static boolean steers(ConfigObject entry) {
    ConfigValue steer = entry.get(STEER);
    return steer == null ? entry.containsKey(ESTIMATE) : steer.unwrapped().equals(true);
  }

  private static List<CostTable.Term> terms(String name, ConfigList table, Config config) {
    DecisionList decisions;
    try {
      decisions = DecisionList.of(config, "nas.search-space.decisions");
    } catch (InvalidValueException | ConfigException e) {
      return List.of(); // that key reports its own mistake
    }
    List<CostTable.Term> terms = new ArrayList<>();
    for (int i = 0; i < table.size(); i++) {
      WrittenCost cost = new WrittenCost(name, i + 1, table.get(i));
      double value = cost.value();
      decisions
          .casesOf(cost)
          .forEach(conditions -> terms.add(new CostTable.Term(value, conditions)));
    }
    return List.copyOf(terms);
  }

  /**
   * Returns the value of a key as a search's identity has it. A table only counts as steer = true.
   */
  static ConfigValue withoutTables(String key, ConfigValue value) {
    if (!key.equals("nas.constraints") || !(value instanceof ConfigList entries)) {
      return value;
    }
    return ConfigValueFactory.fromIterable(
        entries.stream()
            .map(one -> one instanceof ConfigObject entry ? withoutTable(entry) : one)
            .toList());
  }

  private static ConfigObject withoutTable(ConfigObject entry) {
    ConfigObject plain = entry.withoutKey(ESTIMATE).withoutKey(STEER);
    return steers(entry) ? plain.withValue(STEER, ConfigValueFactory.fromAnyRef(true)) : plain;
  }

  private double value() {
    if (term instanceof ConfigObject object
        && Set.of("value", "when").containsAll(object.keySet())
        && object.getOrDefault("value", object).unwrapped() instanceof Number value
        && Double.isFinite(value.doubleValue())) {
      return value.doubleValue();
    }
    throw mistake(
        "it is %.200s: expected a term such as %s".formatted(WrittenValue.hocon(term), EXAMPLE));
  }

  @Override
  public Optional<ConfigValue> when() {
    return Optional.ofNullable(((ConfigObject) term).get("when"));
  }

  @Override
  public InvalidValueException mistake(String what) {
    return new InvalidValueException(
        Printable.of(
            "term %d of the estimate of %s is wrong: %s".formatted(number, constraint, what)));
  }
}
