package org.actornas.controller.schedule;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;

/**
 * Chooses what the last trials of a noisy search repeat. Half of them go to the best few
 * architectures, a quarter to the best two of those, and the rest to the leader. The state follows
 * from the history.
 */
public final class Confirmations {
  private static final int MOST_RIVALS = 5;
  private static final double SECONDS_BETWEEN_TRIALS = 0.1;

  private final int wanted;
  private final Objectives objectives;
  private final Ranking ranking;

  /** The confirmations since the last ordinary trial, by step. */
  private final Map<Long, Architecture> done = new HashMap<>();

  /** The best architectures after the last ordinary trial. */
  private List<Architecture> rivals = List.of();

  private int workers = 1;
  private final Map<Architecture, Double> seconds = new HashMap<>();

  public Confirmations(int wanted, Objectives objectives) {
    this.wanted = wanted;
    this.objectives = objectives;
    this.ranking = new Ranking(objectives);
  }

  public void add(Trial trial) {
    if (wanted == 0) {
      return;
    }
    var _ = ranking.add(trial);
    if (trial.confirms()) {
      done.put(trial.step(), trial.architecture());
      // if all rivals turn out to break a constraint, the next best takes over
      rivals = Stream.concat(rivals.stream(), best(1).stream()).distinct().toList();
      return;
    }
    done.clear();
    rivals = best(Math.min(MOST_RIVALS, Math.max(1, wanted / 4)));
    seconds.merge(
        trial.architecture(),
        trial.result().timing().map(Course::seconds).orElse(1.0),
        Double::sum);
  }

  private List<Architecture> best(int most) {
    return ranking.best(most).stream()
        .filter(entry -> objectives.accepts(entry.report()))
        .map(Ranking.Entry::architecture)
        .toList();
  }

  void shareAmong(int workers) {
    this.workers = Math.max(this.workers, workers);
  }

  /** Whether a further trial of an architecture is a confirmation. */
  boolean isRival(Architecture architecture) {
    return rivals.contains(architecture);
  }

  private long started(List<Architecture> running) {
    return done.size() + running.stream().filter(this::isRival).count();
  }

  /**
   * Whether ordinary trials have to give way.
   *
   * @param running the architecture of each running step
   * @param isOver whether no ordinary trial may start anyway
   */
  boolean haveTurn(Spending spending, List<Architecture> running, boolean isOver) {
    if (wanted == 0 || (rivals.isEmpty() && running.isEmpty())) {
      return false;
    }
    return isOver
        || running.stream().anyMatch(this::isRival)
        || (!done.isEmpty() && done.size() < wanted)
        || spending.unspent() <= wanted
        || isLate(spending);
  }

  /** Confirmations get the time that they will probably need, but at most half of it. */
  private boolean isLate(Spending spending) {
    double slowest =
        rivals.stream().mapToDouble(one -> seconds.getOrDefault(one, 0.0)).max().orElse(0);
    // the running trials end first, and each of the three rounds waits for the one before
    double waves = 1 + Math.ceil(wanted / 2.0 / workers) + 2 * Math.ceil(wanted / 4.0 / workers);
    return spending.shareOfTime(0) >= 0.5
        && spending.shareOfTime(waves * (slowest + SECONDS_BETWEEN_TRIALS)) >= 1;
  }

  /** An extension that is too small for more ordinary trials goes to the leader. */
  boolean areAllStarted(Spending spending, List<Architecture> running, boolean isOver) {
    return spending.unspent() <= 0
        || (started(running) >= wanted && (isOver || spending.unspent() > wanted));
  }

  /** The architecture to repeat now; empty if the choice depends on a running trial. */
  public Optional<Architecture> next(List<Architecture> running) {
    int field = field(started(running));
    if (!rivals.containsAll(running) || field != field(done.size())) {
      return Optional.empty();
    }
    return ranking.all().stream()
        .map(Ranking.Entry::architecture)
        .filter(this::isRival)
        .limit(field)
        .min(
            Comparator.comparingInt(
                one ->
                    Collections.frequency(done.values(), one)
                        + Collections.frequency(running, one)));
  }

  private int field(long index) {
    return Math.min(
        rivals.size(), 2 * index < wanted ? MOST_RIVALS : 4 * index < 3L * wanted ? 2 : 1);
  }
}
