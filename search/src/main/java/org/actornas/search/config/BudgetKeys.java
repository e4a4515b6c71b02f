package org.actornas.search.config;

import com.typesafe.config.Config;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.FinalsPlan.Stretch;

/** The keys that say when a search ends, and the rules between them. */
final class BudgetKeys {

  private static final String NONE = "none";

  static final Key<OptionalInt> EPOCHS = Key.wholeOrAuto("search.epochs", 1, 1_000_000_000);

  static final Setting<Budget> BUDGET =
      Setting.record(
          Budget.class,
          Key.whole("budget.evaluations", 0),
          Setting.record(
                  Times.class,
                  duration("budget.time", "0 for no limit"),
                  duration("budget.reading-time", "0"))
              .as(Times::left),
          new Key<OptionalDouble>(
              "budget.target",
              "a number, or " + NONE,
              List.of(NONE),
              BudgetKeys::target,
              target -> Double.isFinite(target.orElse(0))),
          EPOCHS.as(OptionalInt::isEmpty),
          Key.whole("budget.patience", 0),
          Key.whole("budget.confirmations", 0));

  static final Key<List<Stretch>> ROUNDS =
      new Key<>(
          "finals.rounds",
          "a list such as [{ goal = 100, total = 900 }, { goal = 800, total = 800 }], in which the goals rise and only the last one reaches its total",
          List.of(),
          (config, key) ->
              config.getConfigList(key).stream()
                  .map(one -> new Stretch(one.getLong("goal"), one.getLong("total")))
                  .toList(),
          BudgetKeys::leadToTheEnd);

  /** The whole time, and the part of it that reading the text takes. */
  public record Times(Duration whole, Duration reading) {
    Duration left() {
      return Budget.timeAfterReading(whole, reading);
    }
  }

  private BudgetKeys() {}

  private static Key<Duration> duration(String path, String zero) {
    return new Key<>(
        path,
        "a duration with its unit, such as 90s, 30m or 2h, or " + zero,
        List.of(),
        BudgetKeys::time,
        time -> !time.isNegative());
  }

  private static boolean leadToTheEnd(List<Stretch> rounds) {
    long done = 0;
    boolean isOver = false;
    for (Stretch round : rounds) {
      if (isOver || round.goal() <= done || round.goal() > round.total()) {
        return false;
      }
      done = round.goal();
      isOver = done == round.total();
    }
    return isOver || rounds.isEmpty();
  }

  private static Duration time(Config config, String key) {
    Duration time = Durations.read(config, key);
    if (!time.isZero() && !config.getString(key).strip().matches(".*[a-z]")) {
      throw new IllegalArgumentException("HOCON would take a bare number for milliseconds");
    }
    return time;
  }

  private static OptionalDouble target(Config config, String key) {
    String text = config.getString(key).strip();
    return text.equals(NONE)
        ? OptionalDouble.empty()
        : OptionalDouble.of(new BigDecimal(text).doubleValue());
  }

  /** Reports each broken rule to the reader of these settings. */
  static void check(SearchConfig config, SettingsReader keys) {
    Budget budget = config.search().budget();
    boolean trainsInEpochs = config.evaluation().kind().reads(ProblemKind.Keys.SHARED_WEIGHTS);
    if (budget.replacesEpochs() && budget.parts().isEmpty()) {
      keys.reject(
          EPOCHS.path(),
          "nothing would end the search: set --epochs, --evaluations, --time, --target or --patience");
    } else if (budget.replacesEpochs() && !budget.has(Budget.Part.EVALUATIONS) && trainsInEpochs) {
      keys.reject(
          EPOCHS.path(),
          "expected a number, or --evaluations: the learning rate of shared weights falls with each epoch, so their number needs a limit");
    }
    if (budget.patience() > 0 && trainsInEpochs && !config.search().hasTrainedWeights()) {
      keys.reject(
          "budget.patience",
          "expected 0 with shared weights, whose trials can't be compared across epochs");
    }
    if (budget.confirmations() > 0) {
      whyNoConfirmations(config, budget)
          .ifPresent(reason -> keys.reject("budget.confirmations", reason));
    }
    if (!config.boundDecision().isEmpty() && config.boundTurns().isEmpty()) {
      keys.reject(
          "facts.bound-decision",
          "expected the name of a decision whose choices include each of nas.finals.bounds");
    }
    int rounds = config.finals().rounds().size();
    int needed = FinalsPlan.halvings(config.finals().finalists()) + 1;
    if (rounds > 0 && rounds < needed) {
      keys.reject(
          ROUNDS.path(),
          "expected at least %d rounds with nas.finals.candidates = %d"
              .formatted(needed, config.finals().finalists()));
    }
  }

  private static Optional<String> whyNoConfirmations(SearchConfig config, Budget budget) {
    if (config.evaluation().kind().reads(ProblemKind.Keys.SHARED_WEIGHTS)
        || config.text().isPresent()) {
      return Optional.of("expected 0 unless nas.evaluation.kind is command or java");
    } else if (config.goals().objectives().size() > 1) {
      return Optional.of(
          "expected 0 with several objectives, which have no single best architecture. Use nas.evaluation.repeats, or turn the others into constraints");
    } else if (config.evaluation().repeats() == 0
        || config.search().controller().architecturesPerStep() > 1) {
      return Optional.of(
          "expected 0 unless nas.evaluation.repeats is at least 1 and nas.policy.architectures-per-step is 1");
    }
    long trials = config.search().mostTrials();
    return Optional.of(
            "expected less than the search's %d trials, because confirmations count among them"
                .formatted(trials))
        .filter(any -> budget.confirmations() >= trials);
  }
}
