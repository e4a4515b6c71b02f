package org.actornas.protocol.work;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.protocol.architecture.Architecture;

/**
 * Ranks the architectures that a program has evaluated. Repeats count by their {@linkplain
 * Report#mean mean}, and a complete result {@linkplain Report#WORST_FIRST ranks above} one that was
 * stopped early. An architecture that failed in one of its repeats ranks below those that did not.
 * Of two equal results, the earlier one wins. Not thread-safe.
 */
public final class Ranking {
  private final Map<Architecture, List<Report>> reports = new HashMap<>();

  /** The steps in which each architecture has failed. */
  private final Map<Architecture, Set<Long>> failures = new HashMap<>();

  private final Map<Architecture, Entry> entries = new HashMap<>();
  private final NavigableSet<Entry> bestFirst =
      new TreeSet<>(
          Comparator.comparing((Entry entry) -> entry.unstable() || !entry.report().isComplete())
              .thenComparing(Entry::report, Report.WORST_FIRST.reversed())
              .thenComparingLong(Entry::step)
              .thenComparing(entry -> entry.architecture().text()));

  /**
   * The result of an architecture.
   *
   * @param report the mean of its reports
   * @param step the controller step of the first evaluation that counts in the mean
   * @param evaluations the number of its evaluations
   * @param counted how many of them count in the mean. The others failed or were stopped earlier
   * @param unstable whether the step has both a complete and a failed repeat
   */
  public record Entry(
      Architecture architecture,
      Report report,
      long step,
      int evaluations,
      int counted,
      boolean unstable) {}

  /** Adds an evaluation, and returns the new result of its architecture. */
  public Entry add(long step, Architecture architecture, Report report) {
    List<Report> all = reports.computeIfAbsent(architecture, first -> new ArrayList<>());
    all.add(report);
    Report mean = Report.mean(all);
    long first = step;
    Entry before = entries.get(architecture);
    if (before != null) {
      bestFirst.remove(before);
      if (before.report().progress() == mean.progress()) {
        first =
            report.progress() == mean.progress() ? Math.min(step, before.step()) : before.step();
      }
    }
    int counted = (int) all.stream().filter(one -> one.progress() == mean.progress()).count();
    if (report.hasFailed()) {
      failures.computeIfAbsent(architecture, any -> new HashSet<>()).add(step);
    }
    boolean unstable =
        mean.isComplete() && failures.getOrDefault(architecture, Set.of()).contains(first);
    Entry entry = new Entry(architecture, mean, first, all.size(), counted, unstable);
    entries.put(architecture, entry);
    bestFirst.add(entry);
    return entry;
  }

  /** All architectures, best first. Those whose evaluations all failed come last. */
  public List<Entry> all() {
    return List.copyOf(bestFirst);
  }

  /** The best architectures, best first. Those whose evaluations all failed are left out. */
  public List<Entry> best(int most) {
    return bestFirst.stream().takeWhile(entry -> !entry.report().hasFailed()).limit(most).toList();
  }

  /** The best architecture; empty if all evaluations failed. */
  public Optional<Entry> best() {
    return best(1).stream().findFirst();
  }
}
