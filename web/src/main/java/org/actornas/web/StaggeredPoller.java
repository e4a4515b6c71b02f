package org.actornas.web;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Polls many things of which few change. Each round looks at the things that are new, busy or have
 * recently changed. The others take turns, so that their number does not add to the cost.
 *
 * @param <K> the type of a thing
 * @param <V> the type of its state
 */
final class StaggeredPoller<K, V> {
  /** About this many resting things have their turn in a round. */
  static final int PER_ROUND = 50;

  /** A thing that has changed is polled in this many further rounds. */
  static final int ALERT_ROUNDS = 30;

  private record Seen<V>(V state, long alertUntil) {}

  private final Function<K, V> look;
  private final Predicate<V> isBusy;
  private Map<K, Seen<V>> seen = Map.of();
  private long round;

  StaggeredPoller(Function<K, V> look, Predicate<V> isBusy) {
    this.look = look;
    this.isBusy = isBusy;
  }

  /** Makes a round, and returns the last known state of each thing. */
  Map<K, V> poll(Collection<K> things) {
    int turns = 1 + (things.size() - 1) / PER_ROUND;
    Map<K, Seen<V>> next = new HashMap<>();
    Map<K, V> states = new HashMap<>();
    for (K thing : things) {
      Seen<V> known = seen.get(thing);
      if (known == null) {
        known = new Seen<>(look.apply(thing), round == 0 ? 0 : round + ALERT_ROUNDS);
      } else if (round <= known.alertUntil
          || isBusy.test(known.state)
          || Math.floorMod(thing.hashCode() + round, turns) == 0) {
        V state = look.apply(thing);
        known = state.equals(known.state) ? known : new Seen<>(state, round + ALERT_ROUNDS);
      }
      next.put(thing, known);
      states.put(thing, known.state);
    }
    seen = next;
    round++;
    return states;
  }
}
