package org.actornas.protocol.trial;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.work.Report;

/**
 * Ranks architectures by their trials. Repeats count as the {@link Objectives.Span} says. An
 * architecture that failed in one of its repeats ranks below those that did not. Of two equal
 * results, the earlier one wins.
 *
 * <p>An architecture with {@linkplain Trial#confirms confirmations} counts by these alone, because
 * luck has helped its first result. It ranks above all earlier ones without any. Not thread-safe.
 */
public final class Ranking {
  private final Objectives objectives;
  private final Map<Architecture, List<Trial>> trials = new HashMap<>();
  private final Map<Architecture, Entry> entries = new HashMap<>();
  private final NavigableSet<Entry> bestFirst;

  /** The step of the last confirmation. */
  private long confirmed = -1;

  /**
   * The result of an architecture.
   *
   * @param trial the first trial that counts, with the result of all that count
   * @param evaluations the number of its trials
   * @param counted how many of them count. The others failed or were stopped earlier
   * @param unstable whether the step has both a complete and a failed repeat
   */
  public record Entry(Trial trial, int evaluations, int counted, boolean unstable) {
    public Architecture architecture() {
      return trial.architecture();
    }

    public Report report() {
      return trial.result();
    }

    public long step() {
      return trial.step();
    }
  }

  public Ranking(Objectives objectives) {
    this.objectives = objectives;
    this.bestFirst =
        new TreeSet<>(
            Comparator.comparing(
                    (Entry entry) ->
                        entry.unstable()
                            || !entry.report().isComplete()
                            || !objectives.succeeded(entry.trial()))
                .thenComparing(entry -> !objectives.succeeded(entry.trial()))
                .thenComparing(
                    entry ->
                        !objectives.accepts(entry.report())
                            || (!entry.trial().confirms() && entry.step() < confirmed))
                .thenComparing(Entry::trial, objectives.bestFirst())
                .thenComparing(entry -> entry.architecture().text()));
  }

  /** Adds a trial, and returns the new result of its architecture. */
  public Entry add(Trial trial) {
    List<Trial> all = trials.computeIfAbsent(trial.architecture(), first -> new ArrayList<>());
    all.add(trial);
    Entry before = entries.get(trial.architecture());
    List<Trial> rivals = before == null ? all : List.of(before.trial(), trial);
    Entry entry =
        objectives.comparesAllTrials()
            ? mean(fresh(all))
            : new Entry(Collections.min(rivals, objectives.bestFirst()), all.size(), 1, false);
    Optional.ofNullable(entries.put(trial.architecture(), entry)).ifPresent(bestFirst::remove);
    bestFirst.add(entry);
    if (entry.trial().confirms() && trial.step() > confirmed) {
      bestFirst.clear();
      confirmed = trial.step();
      bestFirst.addAll(entries.values());
    }
    return entry;
  }

  private static List<Trial> fresh(List<Trial> all) {
    return all.size() > 1
            && all.stream().anyMatch(one -> one.confirms() && one.result().isComplete())
        ? all.stream().filter(Trial::confirms).toList()
        : all;
  }

  private static Entry mean(List<Trial> all) {
    Report mean = Report.mean(all.stream().map(Trial::result).toList());
    List<Trial> counted =
        all.stream().filter(one -> one.result().progress() == mean.progress()).toList();
    Trial first = Collections.min(counted, Comparator.comparingLong(Trial::step));
    boolean unstable =
        mean.isComplete()
            && all.stream().anyMatch(one -> one.step() == first.step() && one.result().hasFailed());
    return new Entry(first.with(mean), all.size(), counted.size(), unstable);
  }

  /**
   * The standard error of an entry's mean in the main objective; NaN unless it has several results.
   */
  public double standardError(Entry entry) {
    if (entry.counted() < 2) {
      return Double.NaN;
    }
    double squares =
        trials.getOrDefault(entry.architecture(), List.of()).stream()
            .filter(one -> meanOf(one).isPresent())
            .mapToDouble(one -> Math.pow(objectives.of(one) - objectives.of(entry.trial()), 2))
            .sum();
    return Math.sqrt(squares / (entry.counted() - 1) / entry.counted());
  }

  /** All architectures, best first. Those without a value come last. */
  public List<Entry> all() {
    return List.copyOf(bestFirst);
  }

  /** The best architectures, best first. Those without a value are left out. */
  public List<Entry> best(int most) {
    return bestFirst.stream()
        .takeWhile(entry -> objectives.succeeded(entry.trial()))
        .limit(most)
        .toList();
  }

  /** The best architecture; empty if none has a value. */
  public Optional<Entry> best() {
    return best(1).stream().findFirst();
  }

  /**
   * The Pareto front, in the order of the main objective: the architectures that meet the
   * constraints, and that no other one matches in all objectives and beats in one.
   */
  public List<Entry> front() {
    List<Entry> front = new ArrayList<>();
    List<double[]> held = new ArrayList<>();
    for (Entry entry : bestFirst) { // only an earlier entry can dominate
      double[] costs = objectives.costs(entry.report());
      if (!entry.unstable()
          && objectives.accepts(entry.report())
          && Arrays.stream(costs).allMatch(Double::isFinite)
          && held.stream().noneMatch(other -> Objectives.dominates(other, costs))) {
        front.add(entry);
        held.add(costs);
      }
    }
    return front;
  }

  /**
   * The value of the best architecture; NaN until a trial is complete and meets the constraints.
   */
  public double bestValue() {
    return best()
        .filter(entry -> objectives.accepts(entry.report()))
        .map(entry -> objectives.of(entry.trial()))
        .orElse(Double.NaN);
  }

  /** The result whose mean a trial counts in; empty if it counts in none. */
  public Optional<Entry> meanOf(Trial trial) {
    return Optional.ofNullable(entries.get(trial.architecture()))
        .filter(entry -> entry.trial().confirms() == trial.confirms())
        .filter(entry -> objectives.comparesAllTrials() && objectives.succeeded(trial))
        .filter(entry -> entry.report().progress() == trial.result().progress());
  }

  /**
   * Orders all trials of a history. A repeat stands where its mean stands. If not all trials can be
   * compared, later epochs come first, and in an epoch the final candidates.
   */
  public Comparator<Trial> trialsBestFirst() {
    // a sort asks for each entry many times
    IdentityHashMap<Trial, Entry> known = new IdentityHashMap<>();
    Function<Trial, Entry> entry =
        trial -> meanOf(trial).orElseGet(() -> new Entry(trial, 1, 1, false));
    return Comparator.comparingInt((Trial trial) -> -objectives.group(trial))
        .thenComparing(trial -> known.computeIfAbsent(trial, entry), bestFirst.comparator());
  }

  /** Whether each architecture of the space has a trial. */
  public boolean covers(SearchSpace space) {
    Untried untried = new Untried(space);
    entries.keySet().forEach(untried::remove);
    return untried.isEmpty();
  }
}
