package org.actornas.runs.results;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.runs.results.EpochStatistics.Sum;

/**
 * A number that a search reports. All outputs share these definitions: epochs.csv, TensorBoard, the
 * console, {@code --json}, the HTTP status and the log.
 *
 * <p>In a name, {@code %s} stands for the name of the main objective. The reward has metrics of its
 * own. If it is the objective, the metrics with such names have no values.
 *
 * <p>The constants are in the column order of epochs.csv, so add new metrics at the end.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
public enum Metric {
  /** Learning rate of the shared weights. */
  LEARNING_RATE("learning_rate", "epoch/learning_rate", EpochSummary::learningRate),
  /** The mean loss of the applied minibatches of shared training, or its perplexity. */
  TRAINING("train_%s", "epoch/train_%s", Metric::training),
  /** Minibatches of shared training. */
  MINIBATCHES("minibatches", "", epoch -> epoch.training().minibatches()),
  /** Minibatches that were not applied, because loss or gradient was not finite. */
  DROPPED_MINIBATCHES("dropped_minibatches", "", epoch -> epoch.training().dropped()),
  /** Cells evaluated for rewards. */
  EVALUATIONS("evaluations", "", epoch -> epoch.statistics().count(Sum.EVALUATIONS)),
  /** Arithmetic mean of the main objective. Only finite values count. */
  MEAN_VALUE(
      "mean_%s", "mean_%s", "mean %s", 0, epoch -> epoch.value(epoch.statistics().meanCost())),
  /**
   * Best value of the main objective in the epoch. The live status instead shows the value of the
   * best architecture so far, and so does each epoch of a program.
   */
  BEST_VALUE(
      "best_%s",
      "epoch/best_%s", "best_%s", "best %s", 0, EpochSummary::bestValue, Metric::bestOfEpoch),
  /** Worst value of the main objective in the epoch. */
  WORST_VALUE("worst_%s", "", epoch -> epoch.value(epoch.statistics().worstCost())),
  /** Mean reward of the evaluated cells, or of the complete evaluations of a program. */
  MEAN_REWARD("mean_reward", "reward", "reward", 3, epoch -> epoch.statistics().meanReward()),
  /** Moving average of the rewards. */
  BASELINE("baseline", "baseline", "baseline", 3, epoch -> epoch.policy().baseline()),
  /** Mean entropy of the policy for an evaluated cell, in nats. */
  MEAN_ENTROPY("mean_entropy", "entropy", "entropy", 2, epoch -> epoch.statistics().meanEntropy()),
  /** Mean policy gradient loss L_PG of the updates that were applied. */
  POLICY_LOSS(
      "policy_loss",
      "policy_loss",
      "policy loss",
      3,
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
  /** Evaluated cells without a finite value. The mean value leaves them out. */
  INFINITE_EVALUATIONS("infinite_evaluations", "", epoch -> epoch.statistics().count(Sum.INFINITE)),
  /** The reward of the best architecture of a program so far. */
  BEST_REWARD(
      "best_reward",
      "best_reward",
      "best reward",
      4,
      epoch ->
          hasBestReward(epoch.objectives())
              ? -epoch.objectives().main().cost(epoch.bestValue())
              : Double.NaN),
  /** Architectures whose program failed. The mean reward leaves them out. */
  FAILED_EVALUATIONS("failed_evaluations", "", epoch -> epoch.statistics().count(Sum.FAILED));

  /** The mean of the main objective in an epoch. */
  public static Metric mean(Objectives objectives) {
    return isReward(objectives) ? MEAN_REWARD : MEAN_VALUE;
  }

  /** The best value of the main objective: of the search for a program, else of an epoch. */
  public static Metric best(Objectives objectives) {
    return isReward(objectives) ? BEST_REWARD : BEST_VALUE;
  }

  /** The metrics that the live status shows, in the order of the console's table. */
  public static List<Metric> ofStatus(Objectives objectives) {
    // Other rewards only repeat the objective, and their baseline may be one of ranks.
    boolean showsRewards = objectives.main().ofPaper();
    return live(objectives).stream()
        .filter(
            one ->
                showsRewards || one == mean(objectives) || (one != MEAN_REWARD && one != BASELINE))
        .toList();
  }

  private static List<Metric> live(Objectives objectives) {
    return hasBestReward(objectives)
        ? List.of(
            mean(objectives), best(objectives), MEAN_ENTROPY, RECONSTRUCTION_LOSS, BUFFER_SIZE)
        : List.of(
            MEAN_VALUE,
            BEST_VALUE,
            MEAN_ENTROPY,
            MEAN_REWARD,
            BASELINE,
            RECONSTRUCTION_LOSS,
            BUFFER_SIZE);
  }

  /**
   * The metrics that a status carries. Scripts get a program's rewards whatever its objective is.
   */
  public static List<Metric> carried(Objectives objectives) {
    Stream<Metric> rewards =
        hasBestReward(objectives) ? Stream.of(MEAN_REWARD, BEST_REWARD) : Stream.of();
    return Stream.of(rewards, live(objectives).stream(), Stream.of(POLICY_LOSS))
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  private static boolean hasBestReward(Objectives objectives) {
    return objectives.span() == Objectives.Span.SEARCH || isReward(objectives);
  }

  private static double bestOfEpoch(EpochSummary epoch) {
    return epoch.value(
        hasBestReward(epoch.objectives())
            ? epoch.objectives().main().cost(epoch.bestValue())
            : epoch.statistics().bestCost());
  }

  private static boolean isReward(Objectives objectives) {
    return objectives.main().measuresReward();
  }

  /** The objective whose name the columns have. Released files of programs have the paper's. */
  private static Objective namesake(Objectives objectives) {
    if (!isReward(objectives)) {
      return objectives.main();
    }
    return objectives.span() == Objectives.Span.SEARCH
        ? Objective.PERPLEXITY
        : new Objective("value", Objective.Goal.MAX, -1);
  }

  /**
   * Whether the columns have their released names, in which the loss is a perplexity. The loss of a
   * user's supernet can be anything, whatever its objective is called.
   */
  private static boolean isReleased(Objectives objectives) {
    return objectives.span() == Objectives.Span.SEARCH
        ? namesake(objectives).name().equals(Objective.PERPLEXITY.name())
        : objectives.main().ofPaper();
  }

  private static double training(EpochSummary epoch) {
    double loss = epoch.training().loss();
    return isReleased(epoch.objectives()) ? Math.exp(loss) : loss;
  }

  /** Computes {@link Standing#metrics} from the running epoch. */
  public static List<NamedNumber> current(EpochSummary running) {
    EpochSummary epoch = running.shown();
    return carried(epoch.objectives()).stream()
        .map(
            metric ->
                new NamedNumber(
                    metric.column(epoch.objectives()), metric.now.apply(epoch).doubleValue()))
        .toList();
  }

  /**
   * Returns the metrics of a status, keyed by JSON name, in the column order of the console's
   * table.
   */
  public static Map<String, Number> byKey(Standing standing) {
    Standing status = ShownObjectives.of(standing);
    Map<String, Number> values = new LinkedHashMap<>();
    Objectives objectives = status.objectives();
    carried(objectives).forEach(metric -> values.put(metric.key(objectives), metric.of(status)));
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
  public String column(Objectives objectives) {
    return named(column, objectives);
  }

  /** The tag of the curve in TensorBoard; empty if there is none. */
  public String curve(Objectives objectives) {
    return named(curve, objectives);
  }

  /** The key in JSON. */
  public String key(Objectives objectives) {
    return named(key, objectives);
  }

  /** The heading in human-readable tables. */
  public String heading(Objectives objectives) {
    return heading.replace("%s", shortName(objectives.main()));
  }

  /** The name of an objective where space is short. */
  public static String shortName(Objective objective) {
    return objective.ofPaper() ? "ppl" : oneLine(objective.name());
  }

  private String named(String pattern, Objectives objectives) {
    return pattern.replace(
        "%s",
        this == TRAINING && !isReleased(objectives) ? "loss" : nameInKeys(namesake(objectives)));
  }

  /**
   * The name of an objective in columns, keys and tags: on one line, and unlike any other metric.
   */
  public static String nameInKeys(Objective objective) {
    String name = oneLine(objective.name());
    boolean isTaken =
        !objective.measuresReward()
            && Stream.of(values())
                .anyMatch(metric -> metric != MEAN_VALUE && metric.column.equals("mean_" + name));
    return isTaken ? "objective_" + name : name;
  }

  private static String oneLine(String name) {
    return name.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
  }

  /** A value of this metric as people see it. */
  public String text(Objectives objectives, double value) {
    if (this == mean(objectives) || this == best(objectives) || this == WORST_VALUE) {
      return objectives.main().text(value);
    }
    return decimals == 0 ? NumberText.fourDigits(value) : NumberText.decimal(value, decimals);
  }

  /**
   * The value for a running search, an integer or a double. A mean is NaN if there is nothing to
   * average.
   */
  public Number of(Standing status) {
    double value = NamedNumber.find(status.metrics(), column(status.objectives()));
    if (this == BUFFER_SIZE && Double.isFinite(value)) {
      return (int) value;
    }
    return value;
  }

  /** The value for an epoch that has ended. */
  public Number of(EpochSummary epoch) {
    return ofEpoch.apply(epoch);
  }
}
