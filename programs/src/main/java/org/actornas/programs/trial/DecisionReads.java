package org.actornas.programs.trial;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;

/**
 * Finds the decisions that no trial reads. A method may read one only in some branch, so this class
 * waits until the other decisions have had all their values. The workers of a process share an
 * instance.
 */
public final class DecisionReads {
  /** A range counts as covered after this many values. */
  private static final int VALUES_OF_A_RANGE = 10;

  private final SearchSpace space;
  private final Set<String> read = new HashSet<>();
  private final Map<String, Set<String>> values = new HashMap<>();

  public DecisionReads(SearchSpace space) {
    this.space = space;
    read.addAll(withoutOwnEffect(space));
  }

  /** The names that need no reader: those with one choice, and those that turn others on. */
  public static Set<String> withoutOwnEffect(SearchSpace space) {
    Set<String> names = new HashSet<>(space.names());
    for (Decision decision : space.decisions()) {
      if (decision.choices().size() > 1) {
        names.remove(decision.name());
      }
    }
    for (Decision decision : space.decisions()) {
      decision.conditions().forEach(one -> names.add(space.decisions().get(one.step()).name()));
    }
    return names;
  }

  /** Notes a complete trial. Returns the reason to end the search, if it has one. */
  synchronized Optional<String> add(Architecture architecture, Predicate<String> hasRead) {
    space.names().stream().filter(hasRead).forEach(read::add);
    if (read.containsAll(space.names())) {
      return Optional.empty();
    }
    space
        .choicesOf(architecture)
        .forEach(
            (name, value) ->
                values.computeIfAbsent(name, _ -> new HashSet<>()).add(String.valueOf(value)));
    List<String> unread =
        space.names().stream()
            .filter(name -> !read.contains(name) && seen(name) > 1)
            .distinct()
            .toList();
    boolean isCovered =
        space.decisions().stream()
            .filter(decision -> read.contains(decision.name()))
            .allMatch(decision -> seen(decision.name()) >= wanted(decision));
    if (unread.isEmpty() || !isCovered) {
      return Optional.empty();
    }
    return Optional.of(
        "the evaluator has not read the decisions %s so far, so their best choices would be chance. Read them, remove them, or give them the condition under which they count"
            .formatted(unread));
  }

  private int seen(String name) {
    return values.getOrDefault(name, Set.of()).size();
  }

  private static int wanted(Decision decision) {
    int choices = decision.choices().size();
    return decision.range().isPresent() ? Math.min(choices, VALUES_OF_A_RANGE) : choices;
  }
}
