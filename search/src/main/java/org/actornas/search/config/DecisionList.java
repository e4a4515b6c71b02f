package org.actornas.search.config;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import com.typesafe.config.Config;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Requirements;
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
 *
 * <p>In a search space, all conditions of a decision must hold, and each refers to one earlier
 * decision. So this class moves a decision behind those that it depends on. An entry that can be
 * active for several reasons becomes a decision for each case, and the cases exclude each other.
 */
final class DecisionList {
  private final Map<String, List<WrittenDecision>> byName;
  private final List<Decision> decisions = new ArrayList<>();

  /** The entry that each of the {@link #decisions} comes from. */
  private final List<WrittenDecision> entries = new ArrayList<>();

  /** The requirements of the decisions so far, by name. Only shared names are included. */
  private final Map<String, List<Requirements>> taken = new HashMap<>();

  private final Map<String, List<Integer>> stepsByName = new HashMap<>();
  private final Set<WrittenDecision> added = new HashSet<>();

  private DecisionList(List<WrittenDecision> written) {
    this.byName =
        written.stream().collect(groupingBy(WrittenDecision::name, LinkedHashMap::new, toList()));
  }

  /**
   * Reads the value of a key.
   *
   * @throws InvalidValueException if a decision is invalid; the message names the decision and says
   *     what was expected
   */
  static List<Decision> parse(Config config, String key) {
    return of(config, key).decisions;
  }

  static DecisionList of(Config config, String key) {
    List<WrittenDecision> written = config.getList(key).stream().map(WrittenDecision::new).toList();
    DecisionList list = new DecisionList(written);
    written.forEach(list::divideParents);
    written.forEach(list::addWithParents);
    return list;
  }

  /** Reads conditions on the finished decisions, as cases that exclude each other. */
  List<List<Condition>> casesOf(When.Owner entry) {
    When when = When.of(entry, byName);
    for (String name : when.parents()) {
      for (int step : steps(name)) {
        if (entries.get(step).isRange()) {
          divideParents(entry);
          if (!entries
              .get(step)
              .decision(List.of())
              .choices()
              .equals(decisions.get(step).choices())) {
            throw entry.mistake(
                "it divides a bin of the range '%s', whose bins are %s. List the choices, or write steer = true in place of the estimate"
                    .formatted(name, decisions.get(step).choices()));
          }
        }
      }
    }
    return cases(entry, when);
  }

  private void divideParents(When.Owner entry) {
    for (List<When.Term> terms : When.of(entry, byName).alternatives()) {
      for (When.Term term : terms) {
        byName
            .getOrDefault(term.name(), List.of())
            .forEach(parent -> term.wanted().forEach(parent::divideFor));
      }
    }
  }

  private void addWithParents(WrittenDecision first) {
    Deque<WrittenDecision> waiting = new ArrayDeque<>(List.of(first));
    while (!added.contains(first)) {
      WrittenDecision entry = waiting.getFirst();
      When when = When.of(entry, byName);
      Optional<WrittenDecision> parent =
          when.parents().stream()
              .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
              .filter(each -> !added.contains(each))
              .findFirst();
      if (parent.isEmpty()) {
        add(waiting.removeFirst(), when);
      } else if (waiting.contains(parent.get())) {
        throw entry.mistake(
            "'%s' depends on itself%s: remove one of the conditions"
                .formatted(
                    entry.name(),
                    parent.get().equals(entry) ? "" : " through '" + parent.get().name() + "'"));
      } else {
        waiting.addFirst(parent.get());
      }
    }
  }

  private void add(WrittenDecision entry, When when) {
    List<List<Condition>> cases = cases(entry, when);
    if (byName.getOrDefault(entry.name(), List.of()).size() > 1) {
      requireExclusive(entry, cases);
    }
    for (List<Condition> conditions : cases) {
      stepsByName.computeIfAbsent(entry.name(), name -> new ArrayList<>()).add(decisions.size());
      decisions.add(entry.decision(conditions));
      entries.add(entry);
    }
    added.add(entry);
  }

  private void requireExclusive(WrittenDecision entry, List<List<Condition>> cases) {
    List<Requirements> earlier = taken.computeIfAbsent(entry.name(), name -> new ArrayList<>());
    List<Requirements> own = cases.stream().map(each -> Requirements.of(decisions, each)).toList();
    if (own.stream().anyMatch(each -> earlier.stream().anyMatch(each::overlap))) {
      throw entry.mistake(
          ("another decision is called '%s' too, and both can be active at once. Give them"
                  + " conditions that exclude each other, or write one decision with"
                  + " alternatives: when = [{ a = 1 }, { b = 2 }]")
              .formatted(entry.name()));
    }
    earlier.addAll(own);
  }

  /** Splits the conditions of an entry into one or more cases that exclude each other. */
  private List<List<Condition>> cases(When.Owner entry, When when) {
    List<List<Condition>> cases = new ArrayList<>();
    List<List<Condition>> covered = new ArrayList<>();
    for (List<When.Term> terms : when.alternatives()) {
      List<List<Condition>> whole = List.of(List.of());
      for (When.Term term : terms) {
        whole = limited(entry, and(whole, term));
      }
      List<List<Condition>> fresh = whole;
      for (List<Condition> earlier : covered) {
        fresh =
            limited(
                entry, fresh.stream().flatMap(each -> without(each, earlier).stream()).toList());
      }
      covered.addAll(whole);
      cases.addAll(fresh);
    }
    return limited(entry, cases);
  }

  /** Drops the cases that cannot occur, but never the last one, and checks the number. */
  private List<List<Condition>> limited(When.Owner entry, List<List<Condition>> cases) {
    if (cases.size() <= 1) {
      return cases;
    }
    List<List<Condition>> possible = cases.stream().filter(this::canOccur).toList();
    if (decisions.size() + possible.size() > ConfigLimits.DECISIONS) {
      throw entry.mistake(
          "each case of its conditions counts as a decision, which makes more than %,d decisions"
              .formatted(ConfigLimits.DECISIONS));
    }
    return possible.isEmpty() ? cases.subList(0, 1) : possible;
  }

  /** Adds a term to each case, once for every decision that has the term's name and a choice. */
  private List<List<Condition>> and(List<List<Condition>> cases, When.Term term) {
    List<List<Condition>> result = new ArrayList<>();
    for (int step : steps(term.name())) {
      Set<Integer> values =
          term.wanted().stream()
              .flatMap(wanted -> entries.get(step).indicesOf(wanted).stream())
              .collect(toSet());
      if (!values.isEmpty()) {
        cases.forEach(each -> result.add(with(each, new Condition(step, values))));
      }
    }
    return result;
  }

  /**
   * Returns the parts of a case that another case does not cover. In each part, another of the
   * other case's requirements is the first to fail.
   */
  private List<List<Condition>> without(List<Condition> whole, List<Condition> other) {
    Requirements covered = Requirements.of(decisions, other);
    if (!covered.overlap(Requirements.of(decisions, whole))) {
      return List.of(whole);
    }
    List<List<Condition>> parts = new ArrayList<>();
    List<Condition> rest = whole;
    for (Condition required : covered.conditions()) {
      Set<Integer> others =
          IntStream.range(0, decisions.get(required.step()).choices().size())
              .boxed()
              .filter(value -> !required.values().contains(value))
              .collect(toSet());
      parts.add(with(rest, new Condition(required.step(), others)));
      rest = with(rest, required);
    }
    return parts.stream().filter(this::canOccur).toList();
  }

  private boolean canOccur(List<Condition> conditions) {
    return Requirements.of(decisions, conditions).canBeMet();
  }

  private List<Integer> steps(String name) {
    return stepsByName.getOrDefault(name, List.of());
  }

  /** Adds a condition, and merges it with an existing one on the same decision. */
  private static List<Condition> with(List<Condition> conditions, Condition next) {
    Set<Integer> values = new HashSet<>(next.values());
    List<Condition> result = new ArrayList<>();
    for (Condition condition : conditions) {
      if (condition.step() == next.step()) {
        values.retainAll(condition.values());
      } else {
        result.add(condition);
      }
    }
    result.add(new Condition(next.step(), values));
    return result;
  }
}
