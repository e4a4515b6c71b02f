package org.actornas.deploy.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;

/**
 * Reads the decisions of a search space:
 *
 * <pre>
 * decisions = [
 *   { name = layers, choices = [0, 1, 2] }
 *   { name = units, choices = [16, 32], when = { layers = [1, 2] } }
 * ]
 * </pre>
 */
final class DecisionList {
  private static final String NAME = "[A-Za-z][A-Za-z0-9_-]{0,59}";
  private static final Set<String> KEYS = Set.of("name", "choices", "when");
  private static final int MAX_CHOICES = 10_000;

  private final List<Decision> decisions = new ArrayList<>();

  private DecisionList() {}

  /**
   * Reads the value of a key.
   *
   * @throws InvalidValueException if a decision is invalid; the message names the decision and says
   *     what was expected
   */
  static List<Decision> parse(Config config, String key) {
    DecisionList list = new DecisionList();
    for (ConfigValue value : config.getList(key)) {
      list.add(value);
    }
    return list.decisions;
  }

  private void add(ConfigValue value) {
    if (!(value instanceof ConfigObject object)) {
      throw mistake(value, "expected { name = ..., choices = [...] }");
    }
    object.keySet().stream()
        .filter(key -> !KEYS.contains(key))
        .findFirst()
        .ifPresent(
            key -> {
              throw mistake(value, "it has '%s': expected name, choices and when".formatted(key));
            });
    Object name = object.containsKey("name") ? object.get("name").unwrapped() : "";
    if (!name.toString().matches(NAME)) {
      throw mistake(
          value,
          "its name is '%s': expected at most 60 letters, digits, hyphens and underscores, beginning with a letter"
              .formatted(name));
    }
    if (step(name.toString()).isPresent()) {
      throw mistake(value, "another decision is called '%s' too".formatted(name));
    }
    decisions.add(
        new Decision(name.toString(), choices(name.toString(), object), conditions(object)));
  }

  private static List<Object> choices(String name, ConfigObject object) {
    List<Object> choices = object.containsKey("choices") ? list(object.get("choices")) : List.of();
    Set<String> texts = new HashSet<>();
    for (Object choice : choices) {
      if (!isPlain(choice)) {
        throw mistake(
            object,
            "'%s' has the choice %s: expected texts, numbers or booleans".formatted(name, choice));
      }
      if (!texts.add(choice.toString())) {
        throw mistake(object, "'%s' has the choice %s twice".formatted(name, choice));
      }
    }
    if (choices.isEmpty() || choices.size() > MAX_CHOICES) {
      throw mistake(
          object,
          "'%s' has %d choices: expected choices = [...] with 1 to %,d of them"
              .formatted(name, choices.size(), MAX_CHOICES));
    }
    return choices;
  }

  private List<Condition> conditions(ConfigObject object) {
    if (!object.containsKey("when")) {
      return List.of();
    }
    if (!(object.get("when") instanceof ConfigObject when)) {
      throw mistake(object, "its 'when' should be like { layers = [1, 2] }");
    }
    List<Condition> conditions = new ArrayList<>();
    for (Map.Entry<String, ConfigValue> entry : when.entrySet()) {
      int step =
          step(entry.getKey())
              .orElseThrow(
                  () ->
                      mistake(
                          object,
                          "it depends on '%s', which is no earlier decision%s"
                              .formatted(
                                  entry.getKey(),
                                  Spelling.suggestion(
                                      entry.getKey(),
                                      decisions.stream().map(Decision::name).toList()))));
      conditions.add(new Condition(step, values(object, decisions.get(step), entry.getValue())));
    }
    return conditions;
  }

  private static Set<Integer> values(ConfigObject object, Decision earlier, ConfigValue wanted) {
    Set<Integer> values = new HashSet<>();
    for (Object choice : list(wanted)) {
      int value =
          earlier.choices().stream().map(Object::toString).toList().indexOf(choice.toString());
      if (value < 0) {
        throw mistake(
            object,
            "it depends on %s = %s, which is none of the choices %s"
                .formatted(earlier.name(), choice, earlier.choices()));
      }
      values.add(value);
    }
    if (values.isEmpty()) {
      throw mistake(
          object, "it depends on no value of %s, so it is never made".formatted(earlier.name()));
    }
    return values;
  }

  private Optional<Integer> step(String name) {
    return IntStream.range(0, decisions.size())
        .filter(step -> decisions.get(step).name().equals(name))
        .boxed()
        .findFirst();
  }

  /** Returns the elements of a list. Any other value counts as a list of one element. */
  private static List<Object> list(ConfigValue value) {
    return value.valueType() == ConfigValueType.LIST
        ? List.copyOf((List<?>) value.unwrapped())
        : List.of(value.unwrapped());
  }

  private static boolean isPlain(Object choice) {
    return choice instanceof String || choice instanceof Number || choice instanceof Boolean;
  }

  private static InvalidValueException mistake(ConfigValue decision, String what) {
    int line = decision.origin().lineNumber();
    return new InvalidValueException(
        "the decision%s is wrong: %s".formatted(line < 1 ? "" : " in line " + line, what));
  }
}
