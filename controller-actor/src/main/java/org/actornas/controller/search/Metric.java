package org.actornas.controller.search;

import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.controller.search.EpochStatistics.Sum;
import org.actornas.protocol.status.Standing;

/**
 * A number that a search reports. All outputs share these definitions: epochs.csv, TensorBoard, the
 * console, {@code --json}, the HTTP status and the log.
 *
 * <p>The constants are in the column order of epochs.csv, so add new metrics at the end.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
public enum Metric {
  /** Learning rate of the shared weights. */
  LEARNING_RATE("learning_rate", "epoch/learning_rate", EpochSummary::learningRate),
  /** The perplexity of shared training: exp of the mean loss of the applied minibatches. */
  TRAIN_PERPLEXITY(
      "train_perplexity", "epoch/train_perplexity", epoch -> Math.exp(epoch.training().loss())),
  /** Minibatches of shared training. */
  MINIBATCHES("minibatches", "", epoch -> epoch.training().minibatches()),
  /** Minibatches that were not applied, because loss or gradient was not finite. */
  DROPPED_MINIBATCHES("dropped_minibatches", "", epoch -> epoch.training().dropped()),
  /** Cells evaluated for rewards. */
  EVALUATIONS("evaluations", "", epoch -> epoch.statistics().count(Sum.EVALUATIONS)),
  /** Arithmetic mean of the evaluated cells' perplexities. Only finite values count. */
  MEAN_PERPLEXITY(
      "mean_perplexity",
      "mean_perplexity",
      "mean ppl",
      2,
      epoch -> epoch.statistics().meanPerplexity()),
  /**
   * Lowest perplexity among the cells evaluated in the epoch. The live status instead shows the
   * perplexity of the best cell so far.
   */
  BEST_PERPLEXITY(
      "best_perplexity",
      "epoch/best_perplexity",
      "best_perplexity",
      "best ppl",
      2,
      EpochSummary::bestPerplexity,
      epoch -> epoch.statistics().bestPerplexity()),
  /** Highest perplexity of an evaluated cell. */
  WORST_PERPLEXITY("worst_perplexity", "", epoch -> epoch.statistics().worstPerplexity()),
  /** Mean reward of the evaluated cells, or of the complete evaluations of a program. */
  MEAN_REWARD("mean_reward", "reward", "reward", 3, epoch -> epoch.statistics().meanReward()),
  /** Moving average of the rewards. */
  BASELINE("baseline", "baseline", "baseline", 3, epoch -> epoch.policy().baseline()),
  /** Mean entropy of the policy for an evaluated cell, in nats. */
  MEAN_ENTROPY("mean_entropy", "entropy", "entropy", 2, epoch -> epoch.statistics().meanEntropy()),
  /** Mean policy gradient loss L_PG of the updates that were applied. */
  POLICY_LOSS(
      "policy_loss",
      "epoch/policy_loss",
      epoch -> epoch.statistics().mean(Sum.POLICY_LOSS, Sum.UPDATES)),
  /** Mean reconstruction loss L_Sup, in nats per decision. */
  RECONSTRUCTION_LOSS(
      "reconstruction_loss",
      "reconstruction_loss",
      "recon",
      3,
      epoch -> epoch.statistics().reconstructionLoss().orElse(Double.NaN)),
  /** Policy updates that were not applied, because a loss or the gradient was not finite. */
  DROPPED_UPDATES("dropped_updates", "", epoch -> epoch.statistics().count(Sum.DROPPED_UPDATES)),
  /** Cells in the memory buffer. */
  BUFFER_SIZE("buffer_size", "buffer_size", "buffer", 0, epoch -> epoch.policy().bufferSize()),
  /** The number of policy updates applied in the whole search. */
  POLICY_VERSION("policy_version", "", epoch -> epoch.policy().version()),
  /** Controller steps that were dropped because their rewards came too late. */
  STALE_STEPS(
      "stale_steps", "epoch/stale_steps", epoch -> epoch.statistics().count(Sum.STALE_STEPS)),
  /**
   * Mean number of updates that the policy applied between sampling cells and learning from them.
   */
  MEAN_STALENESS(
      "mean_staleness",
      "epoch/staleness",
      epoch -> epoch.statistics().mean(Sum.STALENESS, Sum.STEPS)),
  /** Mean importance weight of the cells that the policy learned from. */
  MEAN_IMPORTANCE_WEIGHT(
      "mean_importance_weight",
      "epoch/importance_weight",
      epoch -> epoch.statistics().mean(Sum.IMPORTANCE_WEIGHT, Sum.STEPS)),
  /** Evaluated cells without a finite perplexity. The mean perplexity leaves them out. */
  INFINITE_EVALUATIONS("infinite_evaluations", "", epoch -> epoch.statistics().count(Sum.INFINITE)),
  /** The reward of the best architecture of a program so far. */
  BEST_REWARD("best_reward", "best_reward", "best reward", 4, EpochSummary::bestReward),
  /** Architectures whose program failed. The mean reward leaves them out. */
  FAILED_EVALUATIONS("failed_evaluations", "", epoch -> epoch.statistics().count(Sum.FAILED));

  private static final List<Metric> OF_CELLS =
      List.of(
          MEAN_PERPLEXITY,
          BEST_PERPLEXITY,
          MEAN_ENTROPY,
          MEAN_REWARD,
          BASELINE,
          RECONSTRUCTION_LOSS,
          BUFFER_SIZE);

  private static final List<Metric> OF_PROGRAM =
      List.of(MEAN_REWARD, BEST_REWARD, MEAN_ENTROPY, RECONSTRUCTION_LOSS, BUFFER_SIZE);

  /**
   * The metrics that are rewards. If a program reports the rewards, they can have any magnitude.
   */
  public static final Set<Metric> REWARDS =
      Collections.unmodifiableSet(EnumSet.of(MEAN_REWARD, BEST_REWARD));

  /**
   * The metrics that the live status shows, in the order of the console's table.
   *
   * @param byProgram whether a program evaluates the architectures
   */
  public static List<Metric> ofStatus(boolean byProgram) {
    return byProgram ? OF_PROGRAM : OF_CELLS;
  }

  /** Computes {@link Standing#metrics} from the running epoch. */
  static Map<String, Number> current(EpochSummary epoch, boolean byProgram) {
    // Always include the cell metrics, because the wire format requires them.
    return Stream.concat(OF_CELLS.stream(), ofStatus(byProgram).stream())
        .distinct()
        .collect(Collectors.toMap(Metric::column, metric -> metric.now.apply(epoch)));
  }

  /**
   * Returns the metrics of a status, keyed by JSON name, in the column order of the console's
   * table.
   */
  public static Map<String, Number> byKey(Standing status) {
    Map<String, Number> values = new LinkedHashMap<>();
    ofStatus(status.isByProgram()).forEach(metric -> values.put(metric.key, metric.of(status)));
    return values;
  }

  private final String column;
  private final String curve;
  private final String key;
  private final String heading;
  private final int decimals;
  private final Function<EpochSummary, Number> now;
  private final Function<EpochSummary, Number> ofEpoch;

  /** Creates a metric that is known only when an epoch has ended. */
  Metric(String column, String curve, Function<EpochSummary, Number> ofEpoch) {
    this(column, curve, "", "", 0, ofEpoch, ofEpoch);
  }

  /** Creates a metric that is known at any time. */
  Metric(
      String column, String key, String heading, int decimals, Function<EpochSummary, Number> now) {
    this(column, "epoch/" + column, key, heading, decimals, now, now);
  }

  Metric(
      String column,
      String curve,
      String key,
      String heading,
      int decimals,
      Function<EpochSummary, Number> now,
      Function<EpochSummary, Number> ofEpoch) {
    this.column = column;
    this.curve = curve;
    this.key = key;
    this.heading = heading;
    this.decimals = decimals;
    this.now = now;
    this.ofEpoch = ofEpoch;
  }

  /** The column of epochs.csv. */
  public String column() {
    return column;
  }

  /** The tag of the curve in TensorBoard; empty if there is none. */
  public String curve() {
    return curve;
  }

  /** The key in JSON. */
  public String key() {
    return key;
  }

  /** The heading in human-readable tables. */
  public String heading() {
    return heading;
  }

  /** The number of decimal places in human-readable tables. */
  public int decimals() {
    return decimals;
  }

  /**
   * The value for a running search, an integer or a double. A mean is NaN if there is nothing to
   * average.
   */
  public Number of(Standing status) {
    return status.metrics().getOrDefault(column, Double.NaN);
  }

  /** The value for an epoch that has ended. */
  public Number of(EpochSummary epoch) {
    return ofEpoch.apply(epoch);
  }
}
