package org.actornas.protocol.trial;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.work.Report;

/**
 * An evaluated architecture: one line of a run's history.
 *
 * @param perplexity the perplexity with the shared weights, or after training from scratch. It is
 *     NaN if a program has evaluated the architecture
 * @param reward the reward, including the entropy term. It is 0 for a final candidate. For a
 *     program, this is the reported reward, or NaN if the program failed
 * @param report the report of the program that evaluated the architecture; empty if the search uses
 *     shared weights
 */
public record Trial(
    Position position,
    Architecture architecture,
    double perplexity,
    double reward,
    Origin origin,
    Optional<Report> report) {

  /**
   * The point of the search at which an architecture was evaluated.
   *
   * @param stage how the architecture was evaluated. {@link Phase#CONTROLLER}: on one validation
   *     minibatch. {@link Phase#DERIVATION}: on the whole validation split. {@link
   *     Phase#RETRAINING}: on the whole validation split, after training from scratch
   * @param epoch the number of the epoch, from 1
   * @param step the number of the controller step in the whole search, from 0. During derivation
   *     and retraining, it is the number of the candidate, from 0
   */
  public record Position(Phase stage, int epoch, long step) {}

  /**
   * The policy, the worker and the weights that led to a result.
   *
   * @param entropy the entropy of the policy when it sampled the architecture, in nats
   * @param worker the worker that evaluated the architecture
   * @param policyVersion the version of the policy that sampled the architecture
   * @param weightsVersion the version of the shared weights
   */
  public record Origin(double entropy, String worker, long policyVersion, long weightsVersion) {}

  /**
   * Orders single evaluations from best to worst. Cells are compared by perplexity, and the reports
   * of a program by {@link Report#WORST_FIRST}. NaN comes last. To find the best architecture of a
   * program, use {@link #best}, which also combines repeats.
   */
  public static final Comparator<Trial> BEST_FIRST =
      Comparator.comparingDouble(Trial::perplexity)
          .thenComparing(
              line -> line.report().orElseGet(() -> Report.of(line.reward(), List.of())),
              Report.WORST_FIRST.reversed())
          .thenComparingLong(Trial::step);

  /** An architecture that was evaluated with shared weights. */
  public Trial(
      Position position,
      Architecture architecture,
      double perplexity,
      double reward,
      Origin origin) {
    this(position, architecture, perplexity, reward, origin, Optional.empty());
  }

  /**
   * Returns the top architectures, best first. Failed evaluations are left out. An architecture
   * that was evaluated several times is returned once: a cell with its best perplexity, and the
   * architecture of a program with the mean of its reports.
   *
   * @param most the maximum number to return
   */
  public static List<Trial> best(List<Trial> all, int most) {
    if (!all.isEmpty() && all.get(0).report().isPresent()) {
      return Objectives.REWARD.rank(all).best(most).stream().map(Ranking.Entry::trial).toList();
    }
    Set<Architecture> seen = new HashSet<>();
    return all.stream()
        .filter(Trial::succeeded)
        .sorted(BEST_FIRST)
        .filter(line -> seen.add(line.architecture()))
        .limit(most)
        .toList();
  }

  public Phase stage() {
    return position.stage();
  }

  public int epoch() {
    return position.epoch();
  }

  public long step() {
    return position.step();
  }

  /** The reward and the named numbers of the trial, and how it ended. */
  public Report result() {
    return report.orElseGet(
        () -> Report.of(reward, List.of(new Report.NamedNumber("perplexity", perplexity))));
  }

  /** Returns a copy with another result. */
  public Trial with(Report result) {
    return new Trial(
        position, architecture, Double.NaN, result.reward(), origin, Optional.of(result));
  }

  /** A controller step's trial of which only the result is known. */
  public static Trial of(long step, Architecture architecture, Report result) {
    return new Trial(
        new Position(Phase.CONTROLLER, 1, step),
        architecture,
        Double.NaN,
        result.reward(),
        new Origin(Double.NaN, "", 0, 0),
        Optional.of(result));
  }

  /** The result as human-readable text: a perplexity, or a reward such as {@code reward 0.9713}. */
  public String resultText() {
    return report.isPresent()
        ? "reward " + NumberText.fourDigits(reward)
        : NumberText.perplexity(perplexity);
  }

  /** Whether the evaluation gave a result. */
  public boolean succeeded() {
    return Double.isFinite(report.isPresent() ? reward : perplexity);
  }
}
