package org.actornas.search.config;

import static java.util.stream.Collectors.joining;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conditions of a decision, by name. The decision is active if all the terms of any one
 * alternative hold.
 */
record When(List<List<Term>> alternatives) {

  /** An entry of the configuration that may have conditions. */
  interface Owner {
    /** The value of {@code when}; empty if the entry has none. */
    Optional<ConfigValue> when();

    /** Describes a mistake in the entry. */
    InvalidValueException mistake(String what);
  }

  /** Requires that the decision with a name has one of some choices. */
  record Term(String name, List<ConfigValue> wanted) {}

  /**
   * Reads the {@code when} of a decision.
   *
   * @param all the decisions of the search space, by name
   * @throws InvalidValueException if a condition names an unknown decision or choice
   */
  static When of(Owner decision, Map<String, List<WrittenDecision>> all) {
    if (decision.when().isEmpty()) {
      return new When(List.of(List.of()));
    }
    List<ConfigValue> written = WrittenDecision.list(decision.when().get());
    if (written.isEmpty() || !written.stream().allMatch(ConfigObject.class::isInstance)) {
      throw decision.mistake(
          "its 'when' should be like { layers = [1, 2] }, or a list of such conditions of which one"
              + " must hold");
    }
    Reader reader = new Reader(decision, all);
    return new When(written.stream().map(each -> reader.terms("", (ConfigObject) each)).toList());
  }

  /** The names of the decisions that the conditions refer to. */
  List<String> parents() {
    return alternatives.stream().flatMap(List::stream).map(Term::name).distinct().toList();
  }

  private record Reader(Owner decision, Map<String, List<WrittenDecision>> all) {

    /** Reads a group. HOCON makes {@code a.b = 1} a group too, so groups can spell a name. */
    List<Term> terms(String prefix, ConfigObject group) {
      List<Term> terms = new ArrayList<>();
      for (String key : group.keySet().stream().sorted().toList()) {
        String name = prefix + key;
        ConfigValue value = Objects.requireNonNull(group.get(key));
        if (value instanceof ConfigObject inner && !inner.isEmpty() && isPath(name, inner)) {
          terms.addAll(terms(name + ".", inner));
        } else if (all.containsKey(name)) {
          terms.add(new Term(name, wanted(name, value)));
        } else {
          throw decision.mistake(
              "it depends on '%s', which is no decision%s"
                  .formatted(name, Spelling.suggestion(name, List.copyOf(all.keySet()))));
        }
      }
      return terms;
    }

    private boolean isPath(String name, ConfigObject group) {
      return !all.containsKey(name)
          || (!isChoice(name, group)
              && all.keySet().stream().anyMatch(other -> other.startsWith(name + ".")));
    }

    /** A list names several choices. If that reading fails, the list itself may be a choice. */
    private List<ConfigValue> wanted(String name, ConfigValue value) {
      List<ConfigValue> wanted = WrittenDecision.list(value);
      List<ConfigValue> unknown = wanted.stream().filter(each -> !isChoice(name, each)).toList();
      if (!wanted.isEmpty() && unknown.isEmpty()) {
        return wanted;
      }
      if (value instanceof ConfigList && isChoice(name, value)) {
        return List.of(value);
      }
      if (wanted.isEmpty()) {
        throw decision.mistake("it depends on no value of %s, so it is never made".formatted(name));
      }
      boolean isRange =
          value instanceof ConfigObject group
              && group.keySet().stream().anyMatch(WrittenDecision.RANGE_KEYS::contains);
      throw decision.mistake(
          "it depends on %s = %s, which is none of the choices %s%s"
              .formatted(
                  name,
                  WrittenDecision.shown(unknown.get(0)),
                  named(name).map(WrittenDecision::listedChoices).collect(joining(" or ")),
                  isRange || named(name).anyMatch(WrittenDecision::isRange)
                      ? ". Name a part of a range as { min = 0.1, max = 0.5 }; either bound may be missing"
                      : ""));
    }

    private boolean isChoice(String name, ConfigValue value) {
      return named(name).anyMatch(parent -> !parent.indicesOf(value).isEmpty());
    }

    private Stream<WrittenDecision> named(String name) {
      return all.getOrDefault(name, List.of()).stream();
    }
  }
}
